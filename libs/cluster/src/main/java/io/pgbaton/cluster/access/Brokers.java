package io.pgbaton.cluster.access;

import java.util.Map;

/**
 * The addresses of the Kafka brokers and the client settings for connecting to them.
 *
 * @param bootstrap the bootstrap servers, as {@code host:port,...}
 * @param settings Kafka client properties under Kafka's own names, such as those for TLS and SASL;
 *     they cannot override the properties that pgbaton depends on
 */
public record Brokers(String bootstrap, Map<String, Object> settings) {

    public Brokers {
        settings = Map.copyOf(settings);
    }

    @Override
    public String toString() {
        // Omit the settings, because they may contain a password.
        return bootstrap;
    }
}

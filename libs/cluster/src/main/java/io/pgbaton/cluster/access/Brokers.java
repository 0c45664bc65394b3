package io.pgbaton.cluster.access;

import java.util.Map;
import java.util.Optional;

/**
 * The addresses of the Kafka brokers and the client settings for connecting to them.
 *
 * @param bootstrap the bootstrap servers, as {@code host:port,...}
 * @param settings Kafka client properties under Kafka's own names, such as those for TLS and SASL;
 *     they cannot override the properties that pgbaton depends on
 * @param configured whether the user has set the addresses; if not, there may be no Kafka at all
 */
public record Brokers(String bootstrap, Map<String, Object> settings, boolean configured) {

    private static final String DEFAULT = "127.0.0.1:9092";

    public Brokers {
        settings = Map.copyOf(settings);
    }

    public Brokers(String bootstrap, Map<String, Object> settings) {
        this(bootstrap, settings, true);
    }

    /** Returns the configured brokers, or a broker on this host if there are none. */
    public static Brokers orDefault(Optional<String> bootstrap, Map<String, Object> settings) {
        return new Brokers(bootstrap.orElse(DEFAULT), settings, bootstrap.isPresent());
    }

    @Override
    public String toString() {
        // Omit the settings, because they may contain a password.
        return bootstrap;
    }
}

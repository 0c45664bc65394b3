package io.pgbaton.lab.server;

import io.pgbaton.lab.host.RunFolder;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The settings with which clients authenticate to etcd, Kafka and pgbaton's services in a lab with
 * TLS. A lab without TLS needs no authentication.
 */
public record ClientAccess(RunFolder run) {

    static final String KAFKA_USER = "pgbaton";

    /** Returns the environment variables for a service on the given host. */
    Map<String, String> service(String host) {
        Map<String, String> environment = new LinkedHashMap<>(etcd(host));
        if (certificates().exist()) {
            environment.putAll(http());
            environment.put(
                    "PGBATON_HTTP_TLS_CERTIFICATE", certificates().certificate(host).toString());
            environment.put("PGBATON_HTTP_TLS_KEY", certificates().key(host).toString());
        }
        kafka().forEach((key, value) ->
                environment.put("KAFKA_" + key.toUpperCase(Locale.ROOT).replace('.', '_'), value));
        return environment;
    }

    /** Returns the environment variables for the pgbaton command. */
    public Map<String, String> command() {
        Map<String, String> environment = new LinkedHashMap<>(etcd(Certificates.COMMAND));
        String scheme = certificates().exist() ? "https://" : "";
        environment.put(
                "PGBATON_MONITORS",
                IntStream.rangeClosed(1, 3)
                        .mapToObj(ServiceKind.HEALTH_MONITOR::address)
                        .map(address -> scheme + address + ":" + ServiceKind.HEALTH_MONITOR.port())
                        .collect(Collectors.joining(",")));
        if (certificates().exist()) {
            environment.putAll(http());
            environment.put(
                    "PGBATON_KAFKA_CONFIG", run.secrets().resolve("kafka.properties").toString());
        }
        return environment;
    }

    /** Returns the security settings for Kafka clients. */
    public Map<String, String> kafka() {
        if (!certificates().exist()) {
            return Map.of();
        }
        return Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                login("username=\"%1$s\" password=\"%2$s\""),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificates().authority().toString());
    }

    /** Writes the Kafka client settings to a file for the pgbaton command. */
    void writeKafkaFile() {
        Secrets.writePrivately(
                run.secrets().resolve("kafka.properties"),
                kafka().entrySet().stream()
                        .map(setting -> setting.getKey() + "=" + setting.getValue() + "\n")
                        .collect(Collectors.joining()),
                false);
    }

    /** Returns a JAAS login configuration with the Kafka user and password filled in. */
    String login(String message) {
        return "org.apache.kafka.common.security.plain.PlainLoginModule required "
                + message.formatted(KAFKA_USER, Secrets.read(new Secrets(run).kafkaFile()))
                + ";";
    }

    private Map<String, String> http() {
        return Map.of(
                "PGBATON_HTTP_TLS_AUTHORITY",
                certificates().authority().toString(),
                "PGBATON_HTTP_TOKEN_FILE",
                new Secrets(run).tokenFile().toString());
    }

    private Map<String, String> etcd(String host) {
        Certificates certificates = certificates();
        return certificates.exist()
                ? Map.of(
                        "PGBATON_ETCD_TLS_AUTHORITY",
                        certificates.authority().toString(),
                        "PGBATON_ETCD_TLS_CERTIFICATE",
                        certificates.certificate(host).toString(),
                        "PGBATON_ETCD_TLS_KEY",
                        certificates.key(host).toString())
                : Map.of();
    }

    private Certificates certificates() {
        return new Certificates(run);
    }
}

package io.pgbaton.cluster.access;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The connection parameters of libpq and their environment variables (PostgreSQL manual, "Parameter
 * Key Words" and "Environment Variables"). pgbaton applies, ignores or rejects each of them.
 */
final class LibpqKeywords {

    /**
     * The parameters that are applied, each mapped to its environment variable, or to an empty
     * string if it has none.
     */
    private static final Map<String, String> APPLIED =
            Map.ofEntries(
                    Map.entry("host", "PGHOST"),
                    Map.entry("hostaddr", "PGHOSTADDR"),
                    Map.entry("port", "PGPORT"),
                    Map.entry("user", "PGUSER"),
                    Map.entry("dbname", "PGDATABASE"),
                    Map.entry("password", "PGPASSWORD"),
                    Map.entry("passfile", "PGPASSFILE"),
                    Map.entry("service", "PGSERVICE"),
                    Map.entry("servicefile", "PGSERVICEFILE"),
                    Map.entry("options", "PGOPTIONS"),
                    Map.entry("connect_timeout", "PGCONNECT_TIMEOUT"),
                    Map.entry("target_session_attrs", "PGTARGETSESSIONATTRS"),
                    Map.entry("channel_binding", "PGCHANNELBINDING"),
                    Map.entry("require_auth", "PGREQUIREAUTH"),
                    Map.entry("requirepeer", "PGREQUIREPEER"),
                    Map.entry("sslmode", "PGSSLMODE"),
                    Map.entry("sslnegotiation", "PGSSLNEGOTIATION"),
                    Map.entry("sslrootcert", "PGSSLROOTCERT"),
                    Map.entry("sslcrl", "PGSSLCRL"),
                    Map.entry("sslcrldir", "PGSSLCRLDIR"),
                    Map.entry("sslcert", "PGSSLCERT"),
                    Map.entry("sslcertmode", "PGSSLCERTMODE"),
                    Map.entry("sslkey", "PGSSLKEY"),
                    Map.entry("sslpassword", ""),
                    Map.entry("sslsni", "PGSSLSNI"),
                    Map.entry("ssl_min_protocol_version", "PGSSLMINPROTOCOLVERSION"),
                    Map.entry("ssl_max_protocol_version", "PGSSLMAXPROTOCOLVERSION"));

    /**
     * Parameters that are accepted and ignored. They affect neither which server is reached nor the
     * security of the connection.
     */
    private static final Set<String> WITHOUT_EFFECT =
            Set.of(
                    "application_name",
                    "fallback_application_name",
                    "client_encoding",
                    "keepalives",
                    "keepalives_idle",
                    "keepalives_interval",
                    "keepalives_count",
                    "tcp_user_timeout",
                    "load_balance_hosts",
                    "sslcompression",
                    "max_protocol_version",
                    // A server that asks for GSSAPI authentication is refused with a message.
                    "krbsrvname",
                    "gsslib",
                    "gssdelegation");

    /**
     * A parameter of which only some values are supported.
     *
     * @param variable the parameter's environment variable; empty if it has none
     * @param supported a regular expression that matches the supported values
     */
    private record Limited(String variable, String supported, String refusal) {}

    private static final Map<String, Limited> LIMITED =
            Map.of(
                    "gssencmode",
                    new Limited(
                            "PGGSSENCMODE",
                            "disable|prefer",
                            "GSSAPI encryption is not supported; use gssencmode=disable with sslmode=verify-full"),
                    "min_protocol_version",
                    new Limited(
                            "PGMINPROTOCOLVERSION",
                            "3\\.0",
                            "only protocol version 3.0 is supported; remove the parameter"),
                    "replication",
                    new Limited(
                            "",
                            "(?i)0|off|false|no",
                            "replication connections are not supported; remove the parameter"));

    private LibpqKeywords() {}

    /**
     * Validates the parameter names, and translates the legacy forms of {@code sslmode} as libpq
     * does.
     *
     * @throws IllegalArgumentException for a parameter that is unknown or not supported
     */
    static Map<String, String> validateAndNormalize(Map<String, String> given) {
        Map<String, String> keywords = new HashMap<>(given);
        if ("1".equals(keywords.remove("requiressl")) || keywords.remove("ssl", "true")) {
            keywords.merge(
                    "sslmode", "require", (mode, old) -> mode.startsWith("verify-") ? mode : old);
        }
        for (String keyword : keywords.keySet()) {
            if (!APPLIED.containsKey(keyword)
                    && !WITHOUT_EFFECT.contains(keyword)
                    && !LIMITED.containsKey(keyword)) {
                throw new IllegalArgumentException(
                        "the keyword %s is unknown or not supported; correct or remove it"
                                .formatted(keyword));
            }
        }
        return keywords;
    }

    /**
     * Sets the parameters that have no value yet from their environment variables.
     *
     * @throws IllegalArgumentException for a value that is not supported, whatever its source
     */
    static void addDefaults(Map<String, String> keywords, Map<String, String> environment) {
        APPLIED.forEach(
                (keyword, variable) -> addDefault(keywords, keyword, environment, variable));
        if (environment.getOrDefault("PGREQUIRESSL", "").startsWith("1")) {
            keywords.putIfAbsent("sslmode", "require");
        }
        LIMITED.forEach((keyword, limited) -> {
            String source = keywords.containsKey(keyword) ? keyword : limited.variable();
            addDefault(keywords, keyword, environment, limited.variable());
            String value = keywords.getOrDefault(keyword, "");
            if (!value.isEmpty() && !value.matches(limited.supported())) {
                throw new IllegalArgumentException(source + ": " + limited.refusal());
            }
        });
    }

    private static void addDefault(
            Map<String, String> keywords,
            String keyword,
            Map<String, String> environment,
            String variable) {
        String value = environment.getOrDefault(variable, "");
        if (!value.isEmpty()) {
            keywords.putIfAbsent(keyword, value);
        }
    }
}

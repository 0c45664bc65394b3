package io.pgbaton.operator.objects;

import io.pgbaton.cluster.store.Json;
import io.pgbaton.operator.postgres.DeclaredRoles;
import io.pgbaton.operator.postgres.HbaRules;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.ImportSpec;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the files from which k8s/images/pgbaton-import copies another server's database. */
public final class ImportFiles {

    /**
     * The file with the step to take and its version. The names of all other files begin with it.
     */
    public static final String REQUEST = "import";

    private static final String CA = "import-ca.crt";
    private static final String PUBLIC_CAS = "/etc/ssl/certs/ca-certificates.crt";

    private ImportFiles() {}

    /**
     * Returns the files.
     *
     * @param secret the values of the Secret that the import names
     * @param passwords the password of each role that can log in
     * @throws NotAccepted if the resource or the Secret is invalid
     */
    public static Map<String, String> of(
            BatonCluster resource,
            ImportSpec wanted,
            Map<String, String> secret,
            Map<String, String> passwords) {
        BatonClusterSpec spec = resource.getSpec();
        String publication = Objects.requireNonNullElse(wanted.publication(), "");
        if (!publication.isEmpty() && spec.postgres() < 16) {
            throw NotAccepted.invalid(
                    "spec.import.publication",
                    "PostgreSQL 15 would apply the source's changes as the superuser; remove this field, or use a later version");
        }
        BatonClusterSpec.Role owner = DeclaredRoles.of(spec).ownerOf(spec);
        if (!owner.login() || owner.superuser()) {
            throw NotAccepted.invalid(
                    "spec.import",
                    "the import runs as %s, the owner of %s; choose an owner that can log in and is not a superuser"
                            .formatted(owner.name(), spec.database()));
        }
        Map<String, String> files = new TreeMap<>();
        files.put("import-source", source(wanted.secret(), secret));
        files.put(
                "import-target",
                conninfo(
                        Map.of(
                                "host",
                                "127.0.0.1",
                                "sslmode",
                                "require",
                                "dbname",
                                HbaRules.IMPORT_DATABASE,
                                "user",
                                owner.name(),
                                "password",
                                Objects.requireNonNull(passwords.get(owner.name())))));
        files.put("import-owner", owner.name());
        files.put("import-publication", publication);
        if (wanted.rowSecurity() != null) {
            files.put("import-row-security", wanted.rowSecurity());
        }
        if (wanted.excludeSchemas() != null) {
            files.put("import-excluded-schemas", Json.write(wanted.excludeSchemas()));
        }
        if (wanted.excludeExtensions() != null) {
            files.put("import-excluded-extensions", Json.write(wanted.excludeExtensions()));
        }
        files.put(CA, secret.getOrDefault("ca.crt", ""));
        boolean complete = resource.annotation(BatonCluster.COMPLETE_IMPORT).isPresent();
        return withRequest(
                files, publication.isEmpty() ? "copy" : complete ? "complete" : "follow");
    }

    /**
     * Returns the files that cancel an import, which needs its source in order to drop the slot.
     *
     * @param setup the files that the pods have now
     */
    public static Map<String, String> cancellation(Map<String, String> setup) {
        Map<String, String> files = new TreeMap<>(setup);
        files.keySet().removeIf(name -> !name.startsWith(REQUEST + "-"));
        return files.isEmpty() ? files : withRequest(files, "cancel");
    }

    private static Map<String, String> withRequest(Map<String, String> files, String step) {
        files.put(REQUEST, step + " " + Digest.of(step + Digest.ofJson(files)));
        return files;
    }

    /** A connection string of the user's own could name files, or the superuser's socket. */
    private static String source(String name, Map<String, String> secret) {
        Map<String, String> values =
                new TreeMap<>(Map.of("port", "5432", "sslmode", "verify-full"));
        values.putAll(secret);
        Map<String, String> settings = new TreeMap<>();
        settings.put(
                "host",
                value(name, values, "host", "[\\w:][\\w.:-]*", "a host name or an IP address"));
        settings.put("port", value(name, values, "port", "\\d{1,5}", "a port number"));
        settings.put(
                "dbname", value(name, values, "dbname", "\\P{Cntrl}+", "the database to import"));
        settings.put(
                "user",
                value(name, values, "username", "\\P{Cntrl}+", "a role that can read all tables"));
        settings.put(
                "password", value(name, values, "password", "\\P{Cntrl}+", "the role's password"));
        settings.put(
                "sslmode",
                value(
                        name,
                        values,
                        "sslmode",
                        "disable|require|verify-full"
                                + (secret.containsKey("ca.crt") ? "|verify-ca" : ""),
                        "verify-full, require or disable, or with the key ca.crt to verify-ca"));
        settings.putAll(
                Map.of(
                        "connect_timeout",
                        "10",
                        "keepalives_idle",
                        "30",
                        "keepalives_interval",
                        "10",
                        "keepalives_count",
                        "6"));
        if (secret.containsKey("ca.crt")) {
            settings.put("sslrootcert", Pods.SETUP + "/" + CA);
        } else if ("verify-full".equals(settings.get("sslmode"))) {
            settings.put("sslrootcert", PUBLIC_CAS);
        }
        return conninfo(settings);
    }

    private static String value(
            String secret, Map<String, String> values, String key, String syntax, String expected) {
        String value = values.getOrDefault(key, "");
        if (!value.matches(syntax)) {
            throw new NotAccepted(
                    "InvalidSecret",
                    "the key %s of Secret %s is missing or invalid; set it to %s"
                            .formatted(key, secret, expected));
        }
        return value;
    }

    private static String conninfo(Map<String, String> settings) {
        return new TreeMap<>(settings)
                .entrySet().stream()
                        .map(entry ->
                                entry.getKey()
                                        + "='"
                                        + entry.getValue().replace("\\", "\\\\").replace("'", "\\'")
                                        + "'")
                        .collect(Collectors.joining(" "));
    }
}

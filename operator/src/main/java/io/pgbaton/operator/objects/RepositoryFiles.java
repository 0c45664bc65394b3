package io.pgbaton.operator.objects;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.operator.resource.BackupSpec;
import io.pgbaton.operator.resource.RestoreSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes the backup tools' configuration for a cluster's own repository, and for one that it is
 * restored from.
 */
public final class RepositoryFiles {

    /**
     * The file with the repository's URL. The first node does not initialize a database if files
     * are stored there.
     */
    public static final String LOCATION = "location";

    private static final String PGBACKREST = "pgbackrest.conf";
    private static final String CA = "s3-ca.crt";

    private RepositoryFiles() {}

    /**
     * Returns the files of the cluster's own repository. Both tools are configured, because the
     * nodes change their tool one at a time.
     */
    public static Map<String, String> own(Names names, Bucket bucket) {
        Map<String, String> files = files(bucket, names, Pods.REPOSITORY);
        files.merge(
                PGBACKREST,
"""
compress-type=zst
tls-server-address=*
tls-server-auth=%2$s=*
tls-server-cert-file=%1$s/tls.crt
tls-server-key-file=%1$s/tls.key
tls-server-ca-file=%1$s/ca.crt
pg1-host-cert-file=%1$s/tls.crt
pg1-host-key-file=%1$s/tls.key
pg1-host-ca-file=%1$s/ca.crt
[global:archive-push]
archive-async=y
spool-path=/tmp/pgbackrest-spool
"""
                                .formatted(Pods.TLS, names.backupUser())
                        + Side.VERSIONS.stream()
                                .map(version ->
                                        "[%s:archive-push]\npg1-path=/var/lib/postgresql/data\n"
                                                .formatted(stanza(version)))
                                .collect(Collectors.joining()),
                String::concat);
        return files;
    }

    /** Returns the files with which the first node of a new cluster restores a backup. */
    public static Map<String, String> source(
            Blueprint blueprint, RestoreSpec restore, Bucket bucket) {
        String engine = engine(blueprint, restore);
        Names source =
                new Names(
                        Objects.requireNonNullElse(
                                restore.namespace(), blueprint.names().namespace()),
                        restore.cluster());
        Map<String, String> files = files(bucket, source, Pods.SETUP);
        Side side = blueprint.sides().active();
        files.put(
                "source.yaml",
                ClusterFileText.of(blueprint, side, section(engine, Pods.SETUP, side.version())));
        files.put("target", String.join("\n", restore.targetOptions()));
        if (restore.optional()) {
            files.put("optional", "");
        }
        return files;
    }

    /** Returns the tool that took the backups to restore. */
    public static String engine(Blueprint blueprint, RestoreSpec restore) {
        BackupSpec backup = blueprint.spec().backup();
        return Objects.requireNonNullElse(
                restore.engine(), backup == null ? BackupSpec.PGBACKREST : backup.engine());
    }

    /** Returns {@code spec.backup} of the cluster file. */
    static Map<String, Object> section(BackupSpec backup, int version) {
        Map<String, Object> section = section(backup.engine(), Pods.REPOSITORY, version);
        section.putAll(
                Map.of(
                        "schedule",
                        backup.schedule(),
                        "timeZone",
                        backup.timeZone(),
                        "keep",
                        backup.keep()));
        Optional.ofNullable(backup.incremental())
                .ifPresent(cron -> section.put("incremental", cron));
        Optional.ofNullable(backup.drills()).ifPresent(cron -> section.put("drills", cron));
        return section;
    }

    private static Map<String, Object> section(String engine, String directory, int version) {
        Map<String, Object> section =
                new TreeMap<>(
                        Map.of("engine", engine, "repository", path(engine, directory, version)));
        if (engine.equals(BackupSpec.PGBACKREST)) {
            section.put("stanza", stanza(version));
        }
        return section;
    }

    static String archiveCommand(String engine, int version) {
        String file = path(engine, Pods.REPOSITORY, version);
        return "pgbaton-archive \"%p\" "
                + (engine.equals(BackupSpec.PGBACKREST)
                        ? "pgbackrest --config="
                                + file
                                + " --stanza="
                                + stanza(version)
                                + " archive-push"
                        : "pgbaton-wal-g-push " + file);
    }

    /** Returns the path of a tool's configuration file. */
    private static String path(String engine, String directory, int version) {
        return engine.equals(BackupSpec.PGBACKREST)
                ? pgBackRestPath(directory)
                : directory + "/" + walGFile(version);
    }

    static String pgBackRestPath(String directory) {
        return directory + "/" + PGBACKREST;
    }

    private static String stanza(int version) {
        return "db" + suffix(version);
    }

    private static String walGFile(int version) {
        return "wal-g" + suffix(version) + ".json";
    }

    /**
     * Each major version has its own location, because the WAL files of two have the same names.
     */
    private static String suffix(int version) {
        return version == Side.UNSTATED ? "" : "-" + version;
    }

    private static Map<String, String> files(Bucket bucket, Names cluster, String directory) {
        String path = bucket.path(cluster);
        Optional<String> authority = bucket.authority().map(_ -> directory + "/" + CA);
        Map<String, String> files = new TreeMap<>();
        files.put(LOCATION, "https://" + bucket.endpoint() + "/" + bucket.name() + path);
        files.put(
                PGBACKREST,
                pgBackRest(bucket, path)
                        + bucket.encryptionKey()
                                .map(key ->
                                        "repo1-cipher-type=aes-256-cbc\nrepo1-cipher-pass="
                                                + key
                                                + "\n")
                                .orElse("")
                        + authority.map(file -> "repo1-storage-ca-file=" + file + "\n").orElse(""));
        for (int version : Side.VERSIONS) {
            ObjectNode walG = walG(bucket, path + "/wal-g" + suffix(version));
            authority.ifPresent(file -> walG.put("WALG_S3_CA_CERT_FILE", file));
            files.put(walGFile(version), walG.toString());
        }
        bucket.authority().ifPresent(pem -> files.put(CA, pem));
        return files;
    }

    private static String pgBackRest(Bucket bucket, String path) {
        return
"""
[global]
log-level-file=off
lock-path=/tmp/pgbackrest
io-timeout=10
process-max=4
repo1-bundle=y
repo1-type=s3
repo1-path=%s/pgbackrest
repo1-s3-endpoint=%s
repo1-s3-uri-style=%s
repo1-s3-bucket=%s
repo1-s3-region=%s
%s
"""
                .formatted(
                        path,
                        bucket.endpoint(),
                        bucket.pathStyle() ? "path" : "host",
                        bucket.name(),
                        bucket.region(),
                        bucket.usesWebIdentity()
                                ? "repo1-s3-key-type=web-id"
                                : "repo1-s3-key="
                                        + bucket.keyId()
                                        + "\nrepo1-s3-key-secret="
                                        + bucket.secretKey());
    }

    private static ObjectNode walG(Bucket bucket, String path) {
        ObjectNode settings =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("WALG_S3_PREFIX", "s3://" + bucket.name() + path)
                        .put("AWS_ENDPOINT", "https://" + bucket.endpoint())
                        .put("AWS_S3_FORCE_PATH_STYLE", String.valueOf(bucket.pathStyle()))
                        .put("AWS_REGION", bucket.region())
                        // With the default of 16, the upload buffers can exceed the memory limit of
                        // a small
                        // node.
                        .put("WALG_UPLOAD_CONCURRENCY", "2");
        return bucket.usesWebIdentity()
                ? settings
                : settings.put("AWS_ACCESS_KEY_ID", bucket.keyId())
                        .put("AWS_SECRET_ACCESS_KEY", bucket.secretKey());
    }
}

package io.pgbaton.operator.objects;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.operator.resource.BackupSpec;
import io.pgbaton.operator.resource.RestoreSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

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

    static final String STANZA = "db";

    private static final String PGBACKREST = "pgbackrest.conf";
    private static final String WAL_G = "wal-g.json";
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
tls-server-address=*
tls-server-auth=%2$s=%3$s
tls-server-cert-file=%1$s/tls.crt
tls-server-key-file=%1$s/tls.key
tls-server-ca-file=%1$s/ca.crt
pg1-host-cert-file=%1$s/tls.crt
pg1-host-key-file=%1$s/tls.key
pg1-host-ca-file=%1$s/ca.crt
"""
                        .formatted(Pods.TLS, names.backupUser(), STANZA),
                String::concat);
        return files;
    }

    /** Returns the files with which the first node of a new cluster restores a backup. */
    public static Map<String, String> source(
            Blueprint blueprint, RestoreSpec restore, Bucket bucket) {
        BackupSpec backup = blueprint.spec().backup();
        String engine =
                Objects.requireNonNullElse(
                        restore.engine(), backup == null ? BackupSpec.PGBACKREST : backup.engine());
        Names source =
                new Names(
                        Objects.requireNonNullElse(
                                restore.namespace(), blueprint.names().namespace()),
                        restore.cluster());
        Map<String, String> files = files(bucket, source, Pods.SETUP);
        files.put("source.yaml", ClusterFileText.of(blueprint, section(engine, Pods.SETUP)));
        files.put("time", Objects.requireNonNullElse(restore.time(), ""));
        return files;
    }

    /** Returns {@code spec.backup} of the cluster file. */
    static Map<String, Object> section(BackupSpec backup) {
        Map<String, Object> section = section(backup.engine(), Pods.REPOSITORY);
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

    private static Map<String, Object> section(String engine, String directory) {
        Map<String, Object> section =
                new TreeMap<>(Map.of("engine", engine, "repository", path(engine, directory)));
        if (engine.equals(BackupSpec.PGBACKREST)) {
            section.put("stanza", STANZA);
        }
        return section;
    }

    static String archiveCommand(String engine) {
        String file = path(engine, Pods.REPOSITORY);
        return "pgbaton-archive \"%p\" "
                + (engine.equals(BackupSpec.PGBACKREST)
                        ? "pgbackrest --config=" + file + " --stanza=" + STANZA + " archive-push"
                        : "pgbaton-wal-g-push " + file);
    }

    /** Returns the path of a tool's configuration file. */
    static String path(String engine, String directory) {
        return directory + "/" + (engine.equals(BackupSpec.PGBACKREST) ? PGBACKREST : WAL_G);
    }

    private static Map<String, String> files(Bucket bucket, Names cluster, String directory) {
        String path = bucket.path(cluster);
        Optional<String> authority = bucket.authority().map(_ -> directory + "/" + CA);
        Map<String, String> files = new TreeMap<>();
        files.put(LOCATION, "https://" + bucket.endpoint() + "/" + bucket.name() + path);
        files.put(
                PGBACKREST,
                pgBackRest(bucket, path)
                        + authority.map(file -> "repo1-storage-ca-file=" + file + "\n").orElse(""));
        ObjectNode walG = walG(bucket, path);
        authority.ifPresent(file -> walG.put("WALG_S3_CA_CERT_FILE", file));
        files.put(WAL_G, walG.toString());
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
repo1-bundle=y
repo1-type=s3
repo1-path=%s/pgbackrest
repo1-s3-endpoint=%s
repo1-s3-uri-style=%s
repo1-s3-bucket=%s
repo1-s3-region=%s
repo1-s3-key=%s
repo1-s3-key-secret=%s
"""
                .formatted(
                        path,
                        bucket.endpoint(),
                        bucket.pathStyle() ? "path" : "host",
                        bucket.name(),
                        bucket.region(),
                        bucket.keyId(),
                        bucket.secretKey());
    }

    private static ObjectNode walG(Bucket bucket, String path) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("WALG_S3_PREFIX", "s3://" + bucket.name() + path + "/wal-g")
                .put("AWS_ENDPOINT", "https://" + bucket.endpoint())
                .put("AWS_S3_FORCE_PATH_STYLE", String.valueOf(bucket.pathStyle()))
                .put("AWS_REGION", bucket.region())
                .put("AWS_ACCESS_KEY_ID", bucket.keyId())
                .put("AWS_SECRET_ACCESS_KEY", bucket.secretKey())
                // With the default of 16, the upload buffers can exceed the memory limit of a small
                // node.
                .put("WALG_UPLOAD_CONCURRENCY", "2");
    }
}

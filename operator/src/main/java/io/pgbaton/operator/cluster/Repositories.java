package io.pgbaton.operator.cluster;

import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Bucket;
import io.pgbaton.operator.objects.RepositoryFiles;
import io.pgbaton.operator.resource.BackupSpec;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.RestoreSpec;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resolves {@code spec.backup} and {@code spec.restore} into the files that the pods mount.
 *
 * @param secrets returns the values of a Secret in the resource's namespace
 */
record Repositories(Blueprint blueprint, Function<String, Map<String, String>> secrets) {

    /** The file that records where a copy was restored from. It remains after the restore. */
    static final String ORIGINAL = "original-location";

    /** Returns the files of the cluster's own repository; none without backups. */
    Map<String, String> own() {
        BackupSpec backup = blueprint.spec().backup();
        return backup == null
                ? Map.of()
                : RepositoryFiles.own(
                        blueprint.names(),
                        bucket(
                                "backup",
                                backup.secret(),
                                backup.prefix(),
                                backup.encryptionSecret(),
                                backup.engine()));
    }

    /**
     * Returns the files that describe where the cluster's data comes from.
     *
     * @param own the result of {@link #own}
     * @param stored the files that are mounted now
     * @throws NotAccepted if a copy would archive into the repository of its original
     */
    Map<String, String> source(
            boolean hasData, Map<String, String> own, Map<String, String> stored) {
        String location = own.get(RepositoryFiles.LOCATION);
        if (hasData) {
            String original = stored.get(ORIGINAL);
            if (original != null && original.equals(location)) {
                throw NotAccepted.invalid(
                        "spec.backup",
                        "this cluster is a copy of the one that archives into %s, and would damage that archive; set another spec.backup.prefix"
                                .formatted(original));
            }
            return original == null ? Map.of() : Map.of(ORIGINAL, original);
        }
        RestoreSpec restore = blueprint.spec().restore();
        if (restore == null) {
            return Map.of();
        }
        Map<String, String> files =
                new TreeMap<>(RepositoryFiles.source(blueprint, restore, bucket(restore)));
        String original = Objects.requireNonNull(files.get(RepositoryFiles.LOCATION));
        if (!original.equals(location)) {
            files.put(ORIGINAL, original);
        }
        return files;
    }

    private Bucket bucket(RestoreSpec restore) {
        String engine = RepositoryFiles.engine(blueprint, restore);
        if (restore.secret() != null) {
            return bucket(
                    "restore",
                    restore.secret(),
                    restore.prefix(),
                    restore.encryptionSecret(),
                    engine);
        }
        BackupSpec backup = Objects.requireNonNull(blueprint.spec().backup());
        return bucket(
                "restore",
                backup.secret(),
                restore.prefix() == null ? backup.prefix() : restore.prefix(),
                restore.encryptionSecret() == null
                        ? backup.encryptionSecret()
                        : restore.encryptionSecret(),
                engine);
    }

    private Bucket bucket(
            String section,
            String secret,
            @Nullable String prefix,
            @Nullable String encryptionSecret,
            String engine) {
        Bucket bucket = new Bucket(secret, secrets.apply(secret));
        if (bucket.usesWebIdentity() && blueprint.spec().serviceAccountName() == null) {
            throw NotAccepted.invalid(
                    "spec.serviceAccountName",
                    "Secret "
                            + secret
                            + " has the key-type web-id; name the service account that has this identity");
        }
        if (prefix != null) {
            bucket = bucket.withPrefix(prefix);
        }
        if (encryptionSecret == null) {
            return bucket;
        }
        if (!engine.equals(BackupSpec.PGBACKREST)) {
            throw NotAccepted.invalid(
                    "spec." + section + ".encryptionSecret",
                    "only pgBackRest can use it; with WAL-G, enable encryption on the bucket");
        }
        return bucket.encryptedWith(encryptionSecret, secrets.apply(encryptionSecret));
    }
}

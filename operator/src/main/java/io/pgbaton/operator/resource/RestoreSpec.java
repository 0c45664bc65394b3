package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backups from which a new cluster is created.
 *
 * @param cluster the name of the resource that was backed up
 * @param namespace the namespace of that resource; null for that of the new one
 * @param secret the name of the Secret that describes the S3 bucket; null for that of {@link
 *     BackupSpec}, as with {@code engine}
 * @param time the recovery target in the format of RFC 3339; null for another target, or for the
 *     end of the WAL archive
 * @param optional whether an empty database is created if the location is empty
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RestoreSpec(
        String cluster,
        @Nullable String namespace,
        @Nullable String secret,
        @Nullable String prefix,
        @Nullable String encryptionSecret,
        @Nullable String engine,
        @Nullable String time,
        @Nullable String lsn,
        @Nullable Long beforeXid,
        @Nullable String restorePoint,
        @Nullable Integer timeline,
        boolean optional) {

    /** Returns the options of {@code pgbaton pod-restore} for the recovery target. */
    public List<String> targetOptions() {
        if (restorePoint != null && restorePoint.chars().anyMatch(Character::isISOControl)) {
            throw NotAccepted.invalid(
                    "spec.restore.restorePoint",
                    "remove the line break or other control character");
        }
        return Stream.of(
                        option("time", time),
                        option("lsn", lsn),
                        option("before-xid", beforeXid),
                        option("restore-point", restorePoint),
                        option("timeline", timeline))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> option(String name, @Nullable Object value) {
        return Optional.ofNullable(value).map(given -> "--" + name + "=" + given);
    }
}

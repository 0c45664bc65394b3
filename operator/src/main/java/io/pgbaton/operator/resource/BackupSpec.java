package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled backups of a cluster. Except for the first three, the fields are those of the
 * cluster file.
 *
 * @param secret the name of the Secret that describes the S3 bucket
 * @param prefix the path in the bucket; null for that of the Secret
 * @param encryptionSecret the name of the Secret with the encryption key; null for no encryption
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record BackupSpec(
        String secret,
        @Nullable String prefix,
        @Nullable String encryptionSecret,
        String engine,
        String schedule,
        @Nullable String incremental,
        @Nullable String drills,
        String timeZone,
        int keep) {

    public static final String PGBACKREST = "pgbackrest";
}

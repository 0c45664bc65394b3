package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled backups of a cluster. Except for {@code secret}, the fields are those of the
 * cluster file.
 *
 * @param secret the name of the Secret that describes the S3 bucket
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record BackupSpec(
        String secret,
        String engine,
        String schedule,
        @Nullable String incremental,
        @Nullable String drills,
        String timeZone,
        int keep) {

    public static final String PGBACKREST = "pgbackrest";
}

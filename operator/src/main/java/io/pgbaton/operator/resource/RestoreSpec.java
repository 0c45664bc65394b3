package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The backups from which a new cluster is created.
 *
 * @param cluster the name of the resource that was backed up
 * @param namespace the namespace of that resource; null for that of the new one
 * @param secret the name of the Secret that describes the S3 bucket; null for that of {@link
 *     BackupSpec}, as with {@code engine}
 * @param time the recovery target in the format of RFC 3339; null for the end of the WAL archive
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RestoreSpec(
        String cluster,
        @Nullable String namespace,
        @Nullable String secret,
        @Nullable String engine,
        @Nullable String time) {}

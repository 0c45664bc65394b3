package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL server from which a new cluster gets its data.
 *
 * @param secret the name of the Secret with the connection settings
 * @param publication the source's publication to follow; null for a dump and restore
 * @param rowSecurity {@code force} or {@code bypass}: whether row security policies apply to the
 *     new owner; null if the user has not decided
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ImportSpec(
        String secret,
        @Nullable String publication,
        @Nullable String rowSecurity,
        @Nullable List<String> excludeSchemas,
        @Nullable List<String> excludeExtensions) {}

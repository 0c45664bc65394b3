package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL server from which a new cluster gets its data.
 *
 * @param secret the name of the Secret with the connection settings
 * @param publication the source's publication to follow; null for a dump and restore
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ImportSpec(String secret, @Nullable String publication) {}

package io.pgbaton.http;

import io.pgbaton.cluster.access.HttpSettings;
import io.smallrye.config.ConfigMapping;

/** The settings under {@code pgbaton.http}, which are the same for every service. */
@ConfigMapping(prefix = "pgbaton.http")
public interface HttpConfig extends HttpSettings {}

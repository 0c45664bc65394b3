package io.pgbaton.cluster.domain;

import java.time.Instant;

/**
 * A random value that {@code pgbaton node prepare} writes to both the data directory and etcd just
 * before a node starts. The first server that reports the value was started from that directory.
 */
public record StartToken(String token, Instant at) {

    /** The name of the setting in {@code postgresql.auto.conf} that holds the start token. */
    public static final String SETTING = "pgbaton.start_token";
}

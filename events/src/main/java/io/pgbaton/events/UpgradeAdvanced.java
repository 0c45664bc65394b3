package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when a PostgreSQL major version upgrade makes progress or ends.
 *
 * @param from the original major version
 * @param to the target major version
 * @param serves the major version that currently accepts writes
 * @param state the upgrade's state, as named in the request in etcd
 * @param text a short description of that state for operators, including what the upgrade is
 *     waiting for
 */
public record UpgradeAdvanced(
        String cluster, int from, int to, int serves, String state, String text, Instant at)
        implements Event {
    @Override
    public String subject() {
        return cluster;
    }
}

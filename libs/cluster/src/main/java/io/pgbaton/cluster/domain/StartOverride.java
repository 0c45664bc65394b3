package io.pgbaton.cluster.domain;

import java.time.Duration;
import java.time.Instant;

/**
 * An operator's permission for one node to start without etcd and without a proof. It is stored on
 * that node until the decider has moved it to the audit log.
 *
 * @param id the ID of its entry in the audit log
 * @param promise the node's promise when the permission was given
 */
public record StartOverride(
        String id, String node, Promise promise, String author, String reason, Instant at) {

    /** The name of the setting in {@code postgresql.auto.conf} that holds this record as JSON. */
    public static final String SETTING = "pgbaton.start_override";

    private static final Duration VALIDITY = Duration.ofHours(1);

    /** Returns whether the permission applies to a node that has this promise now. */
    public boolean appliesTo(String name, Promise promised, Instant now) {
        return node.equals(name)
                && promise.equals(promised)
                && Duration.between(at, now).abs().compareTo(VALIDITY) < 0;
    }
}

package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Revoked;

/**
 * A standby that this decider has revoked, with its state and the sessions used to revoke it. The
 * sessions stay open for arming, promoting and repointing, so that no step has to take the lock
 * again.
 *
 * @param control the locked session
 * @param replication a session over the replication protocol, used only for reading
 */
public record Standby(Revoked facts, ControlSession control, Session replication)
        implements AutoCloseable {

    String node() {
        return facts.node();
    }

    @Override
    public void close() {
        control.close();
        replication.abort();
    }
}

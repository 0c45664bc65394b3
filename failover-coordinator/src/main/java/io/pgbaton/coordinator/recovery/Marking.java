package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;

/**
 * Recovery step 9: writes the epoch's marker, and verifies that it is acknowledged. A returned
 * commit is no proof (I6): n of the quorum rule's voters must report the marker as flushed.
 *
 * <p>The row is committed with {@code synchronous_commit = local}, so that the control session
 * never blocks. The acknowledgement is awaited by polling the walsenders instead.
 */
public final class Marking {

    private final NodeAccess access;

    public Marking(NodeAccess access) {
        this.access = access;
    }

    /**
     * Sets {@code synchronous_commit = local}, so that the session's commits never wait for a
     * standby. May be called in advance of writing a marker.
     */
    static void commitLocally(ControlSession control) throws NodeException {
        control.setOnce("synchronous_commit", "local");
    }

    /**
     * Writes the epoch's marker unless it exists, and returns the LSN that the voters must flush.
     */
    public Lsn write(ControlSession control, QuorumRule rule) throws NodeException {
        commitLocally(control);
        return written(
                control,
                "insert into pgbaton.epoch (epoch, node, lsn) values ("
                        + rule.epoch()
                        + ", "
                        + Sql.literal(rule.primary())
                        + ", pg_current_wal_insert_lsn()) on conflict (epoch) do nothing");
    }

    /**
     * Rewrites the existing marker of an epoch to produce a new WAL record, and returns the LSN
     * that the voters must flush.
     */
    public Lsn rewrite(ControlSession control, Epoch epoch) throws NodeException {
        commitLocally(control);
        return written(control, "update pgbaton.epoch set lsn = lsn where epoch = " + epoch);
    }

    private static Lsn written(ControlSession control, String sql) throws NodeException {
        return control.execute(sql, Positions.FLUSHED).getLast().singleLsn();
    }

    /**
     * Waits until enough of the rule's voters report the marker as flushed. Returns false on
     * timeout.
     */
    public boolean awaitAcknowledged(ControlSession control, QuorumRule rule, Lsn marker)
            throws NodeException {
        String flushed =
                "select application_name from "
                        + ServerProcesses.NAMED_WALSENDERS
                        + " where application_name in "
                        + Sql.literals(rule.voters())
                        + " and flush_lsn >= "
                        + Sql.literal(marker.toString())
                        + "::pg_lsn";
        return Poll.within(access.timing().acknowledge())
                .until(() -> rule.acknowledgedBy(control.execute(flushed).firstColumn()));
    }
}

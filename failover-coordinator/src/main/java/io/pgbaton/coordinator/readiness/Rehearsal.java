package io.pgbaton.coordinator.readiness;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.recovery.Marking;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Positions;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Revocation;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.List;
import java.util.Optional;

/**
 * Rehearses on a node of a healthy cluster those steps of a failover that change nothing. In a
 * locked session that terminates no other session, it runs EXPLAIN on each statement, which
 * succeeds only if the role may execute it, and rewrites the node's promise with its current value.
 * It also opens as many connections as a failover does, and commits a WAL record on the primary.
 */
public final class Rehearsal {

    /**
     * A statement that calls the functions with side effects. It is only planned, never executed.
     */
    private static final String CHANGES =
            """
            select pg_promote(false), pg_reload_conf(), pg_wal_replay_pause(), pg_wal_replay_resume(),
                   pg_terminate_backend(0), pgbaton.terminate_clients(),
                   pg_create_physical_replication_slot('', true), pg_drop_replication_slot('')
             where false
            """;

    private static final List<String> STATEMENTS =
            List.of(
                    CHANGES,
                    Revocation.NO_UPSTREAM,
                    Revocation.STATE,
                    Revocation.REPLAY,
                    Revocation.FACTS,
                    Positions.END,
                    Positions.FLUSHED,
                    "insert into pgbaton.epoch (epoch, node, lsn)"
                            + " values (0, '', pg_current_wal_insert_lsn())");

    private static final String FORBIDDEN = "42501";
    private static final String DISK_FULL = "53100";
    private static final String READ_ONLY = "25006";

    private final NodeAccess access;
    private final Epoch epoch;
    private final String primary;

    /**
     * @param promise the sealed epoch, with the decider's token
     * @param primary the sealed epoch's primary, the only node on which a record is committed
     */
    public Rehearsal(RecoveryContext context, Promise promise, String primary) {
        this.access = context.access(promise);
        this.epoch = promise.epoch();
        this.primary = primary;
    }

    /**
     * Rehearses on one node, and returns the defects found.
     *
     * @return the defects, if any; an empty Optional if the result is unknown because another
     *     session is changing the node
     * @throws NodeException if the node does not respond
     */
    public Optional<List<ReadinessFinding>> rehearse(String node) throws NodeException {
        try (ControlSession control = access.openControlIfFree(node).orElse(null)) {
            return control == null
                    ? Optional.empty()
                    : Optional.of(rehearse(node, control).stream().toList());
        } catch (HigherPromiseException e) {
            // If the higher promise persists, it is reported as etcd-behind.
            return Optional.empty();
        }
    }

    /**
     * Rethrows the exception unless it is an SQL error. A timeout or a terminated session is not a
     * defect of the node.
     */
    private static void rethrowUnlessSqlError(NodeException e) throws NodeException {
        if (e.kind() != NodeException.Kind.SQL) {
            throw e;
        }
    }

    private Optional<ReadinessFinding> rehearse(String node, ControlSession control)
            throws NodeException {
        try {
            for (String statement : STATEMENTS) {
                control.execute("explain " + statement);
            }
        } catch (NodeException e) {
            rethrowUnlessSqlError(e);
            return Optional.of(rejectionDefect(node, e));
        }
        try {
            control.rewritePromise();
        } catch (NodeException e) {
            rethrowUnlessSqlError(e);
            return Optional.of(
                    refused(
                            node,
                            e,
                            "cannot store a setting with ALTER SYSTEM, which every failover needs",
                            remedy(e)));
        }
        // Open as many connections at once as a revocation does.
        try (Session replication = access.openReplication(node);
                Session session = access.openUnlocked(node)) {
            replication.query("IDENTIFY_SYSTEM", control.statementTimeout());
            if (session.query("select pg_is_in_recovery()", control.statementTimeout()).isTrue()
                    || !node.equals(primary)) {
                return Optional.empty();
            }
        }
        try {
            new Marking(access).rewrite(control, epoch);
        } catch (NodeException e) {
            rethrowUnlessSqlError(e);
            // A full disk and a read-only primary are reported by their own verdicts.
            if (!DISK_FULL.equals(e.sqlState()) && !READ_ONLY.equals(e.sqlState())) {
                return Optional.of(
                        refused(
                                node,
                                e,
                                "rejects the write of the epoch marker",
                                "check the triggers, rules and constraints of the table pgbaton.epoch"));
            }
        }
        return Optional.empty();
    }

    /** Returns the defect for a node that has rejected a statement that every failover needs. */
    public ReadinessFinding rejectionDefect(String node, NodeException e) {
        String user = access.spec().credentials().control().user();
        return refused(
                node,
                e,
                "rejects a statement that every failover needs",
                FORBIDDEN.equals(e.sqlState())
                        ? "grant the missing privilege to " + user + " again"
                        : "run the grants again on the primary");
    }

    private ReadinessFinding refused(String node, NodeException e, String what, String repair) {
        String output = String.valueOf(e.getMessage()).replace(access.address(node) + ": ", "");
        return ReadinessFinding.stuck(node, what + " (" + output + "): " + repair);
    }

    private static String remedy(NodeException e) {
        return switch (String.valueOf(e.sqlState())) {
            case "0A000" -> "set allow_alter_system = on in its postgresql.conf, and reload";
            case DISK_FULL -> "free space on the disk of its data directory";
            case "F0000" -> "correct its postgresql.auto.conf manually";
            default ->
                    "the server's operating system user must be able to write postgresql.auto.conf and its directory";
        };
    }
}

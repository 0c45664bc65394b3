package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Asks a node directly whether it accepts writes, reusing one session for repeated checks.
 * Patroni's leader key is not enough: it is written before the promotion, which follows after
 * milliseconds, or much later if a {@code restore_command} hangs. Used by one thread.
 */
public final class WriteProof implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /**
     * Selects the name of the current WAL file, which contains the timeline, or null if the node is
     * in recovery or read-only.
     */
    private static final String QUERY =
            """
            select case when not pg_is_in_recovery()
                         and current_setting('default_transaction_read_only') = 'off'
                        then pg_walfile_name(pg_current_wal_insert_lsn()) end\
            """;

    /** The result of asking a node whether it accepts writes. */
    public sealed interface Answer {

        /** The node accepts writes on this timeline. */
        record Writes(int timeline) implements Answer {}

        /**
         * The node does not accept writes, or could not be queried.
         *
         * @param why the reason, with the remedy in case it persists
         */
        record Unproven(String why) implements Answer {}
    }

    private final NodeDialer dialer;
    private final ClusterSpec.Role role;
    private @Nullable NodeAddress asked;
    private @Nullable Session session;

    public WriteProof(NodeDialer dialer, ClusterSpec.Role role) {
        this.dialer = dialer;
        this.role = role;
    }

    /** Checks whether the node accepts writes. */
    public Answer check(NodeAddress node) {
        try {
            Rows answer = open(node).query(QUERY, TIMEOUT);
            String segment = answer.single();
            if (segment == null) {
                return new Answer.Unproven(
                        "%s is Patroni's leader, but accepts no writes: it is in recovery or read-only; see its log"
                                .formatted(node.node()));
            }
            return new Answer.Writes(Integer.parseInt(segment.substring(0, 8), 16));
        } catch (NodeException e) {
            close();
            return new Answer.Unproven(why(node, e));
        }
    }

    private String why(NodeAddress node, NodeException failure) {
        String output = failure.getMessage();
        return switch (failure.kind()) {
            case REJECTED ->
                    "%s is Patroni's leader, but rejects the login of %s: %s; correct the role, its password or pg_hba.conf"
                            .formatted(node.node(), role.user(), output);

            case NOT_DIALLED -> output + "; correct credentials.monitor in the cluster file";
            case REFUSED, RESTARTING, SILENT, BROKEN, UNIDENTIFIED ->
                    "%s is Patroni's leader, but does not respond: %s; see its log and patronictl list"
                            .formatted(node.node(), output);
            case SQL ->
                    "%s is Patroni's leader, but the check whether it accepts writes failed: %s; see its log"
                            .formatted(node.node(), output);
        };
    }

    private Session open(NodeAddress node) throws NodeException {
        Session open = session;
        if (open != null && open.isOpen() && node.equals(asked)) {
            return open;
        }
        close();
        Login login = Login.readOnly(role, "postgres");
        Session fresh = dialer.connect(node, login, TIMEOUT);
        session = fresh;
        asked = node;
        return fresh;
    }

    @Override
    public void close() {
        Session open = session;
        session = null;
        if (open != null) {
            open.close();
        }
    }
}

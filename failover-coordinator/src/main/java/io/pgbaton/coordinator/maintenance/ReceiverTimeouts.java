package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Limits the short {@code wal_receiver_timeout} of postgresql.conf to standbys. On a primary it
 * would apply to logical subscriptions, and end them whenever their publisher is busy
 * (docs/decisions/0146). Thread-safe.
 */
final class ReceiverTimeouts {

    private static final Logger LOG = Logger.getLogger(ReceiverTimeouts.class);
    private static final String SETTING = "wal_receiver_timeout";
    private static final String STATE =
            """
            select pg_is_in_recovery() as standby, has_parameter_privilege('%1$s', 'alter system') as granted,
                   (select setting from pg_file_settings where name = '%1$s' and sourcefile like '%%postgresql.auto.conf'
                     order by seqno desc limit 1) as written
            """
                    .formatted(SETTING);

    /** The epoch in which each node was last found with the value for its role. */
    private final Map<String, Epoch> checked = new ConcurrentHashMap<>();

    boolean isDue(String node, Epoch epoch) {
        return !epoch.equals(checked.get(node));
    }

    /** Makes a node due again, because it may return with a copy of the primary's settings. */
    void forget(String node) {
        checked.remove(node);
    }

    /**
     * Sets PostgreSQL's default on a primary, and removes it from a standby. A value that an
     * operator has set with {@code ALTER SYSTEM} is kept.
     *
     * @return false if the change is still outstanding, also for lack of the grant
     */
    boolean apply(NodeAccess access, String node) {
        try {
            Rows state;
            try (Session session = access.openUnlocked(node)) {
                state = session.query(STATE, access.timing().step());
            }
            boolean standby = "t".equals(state.get(0, "standby"));
            String written = state.get(0, "written");
            boolean due =
                    standby ? Parameters.PRIMARY_RECEIVER_TIMEOUT.equals(written) : written == null;
            if (due && !("t".equals(state.get(0, "granted")) && write(access, node, standby))) {
                return false;
            }
            checked.put(node, access.promise().epoch());
            return true;
        } catch (NodeException e) {
            LOG.debugf("wal_receiver_timeout not checked node=%s cause=%s", node, e.getMessage());
            return false;
        }
    }

    private static boolean write(NodeAccess access, String node, boolean standby)
            throws NodeException {
        Optional<ControlSession> free = access.openControlIfFree(node);
        if (free.isEmpty()) {
            return false;
        }
        try (ControlSession control = free.get()) {
            if (standby) {
                control.reset(SETTING);
            } else {
                control.set(SETTING, Parameters.PRIMARY_RECEIVER_TIMEOUT);
            }
            control.reload();
            return true;
        }
    }
}

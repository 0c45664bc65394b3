package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Limits the short {@code wal_receiver_timeout} of postgresql.conf to standbys. On a primary it
 * would apply to logical subscriptions, and end them whenever their publisher is busy
 * (docs/design/decisions/0146). A standby that lags in replay also gets the long timeout, because
 * it could not reconnect after a stall [T15]. Thread-safe.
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

    /** How long a standby keeps the long timeout after it has caught up. */
    private static final Duration LONG_TIMEOUT_GRACE = Duration.ofSeconds(10);

    private record Checked(Epoch epoch, boolean lagging) {}

    /** The state for which each node was last found with the right value. */
    private final Map<String, Checked> checked = new ConcurrentHashMap<>();

    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    ReceiverTimeouts(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    /** Returns whether a standby lags in replay, or did so recently. */
    boolean isLagging(String node, Evidence evidence) {
        if (evidence.backlog(node).isPresent()) {
            timers.postpone(node, LONG_TIMEOUT_GRACE);
        }
        return !timers.isDue(node);
    }

    boolean isDue(String node, Epoch epoch, boolean lagging) {
        return !new Checked(epoch, lagging).equals(checked.get(node));
    }

    /** Makes a node due again, because it may return with a copy of the primary's settings. */
    void forget(String node) {
        checked.remove(node);
    }

    /**
     * Sets PostgreSQL's default on a primary or a lagging standby, and removes it from any other. A
     * value that an operator has set with {@code ALTER SYSTEM} is kept.
     *
     * @return false if the change is still outstanding, also for lack of the grant
     */
    boolean apply(NodeAccess access, String node, boolean lagging) {
        try {
            Rows state;
            try (Session session = access.openUnlocked(node)) {
                state = session.query(STATE, access.timing().step());
            }
            boolean brief = state.isTrue(0, "standby") && !lagging;
            String written = state.get(0, "written");
            boolean due =
                    brief ? Parameters.PRIMARY_RECEIVER_TIMEOUT.equals(written) : written == null;
            if (due && !(state.isTrue(0, "granted") && write(access, node, brief))) {
                return false;
            }
            checked.put(node, new Checked(access.promise().epoch(), lagging));
            return true;
        } catch (NodeException e) {
            LOG.debugf("wal_receiver_timeout not checked node=%s cause=%s", node, e.getMessage());
            return false;
        }
    }

    private static boolean write(NodeAccess access, String node, boolean brief)
            throws NodeException {
        Optional<ControlSession> free = access.openControlIfFree(node);
        if (free.isEmpty()) {
            return false;
        }
        try (ControlSession control = free.get()) {
            if (brief) {
                control.reset(SETTING);
            } else {
                control.set(SETTING, Parameters.PRIMARY_RECEIVER_TIMEOUT);
            }
            control.reload();
            return true;
        }
    }
}

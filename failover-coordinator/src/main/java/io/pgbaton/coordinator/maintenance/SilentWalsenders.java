package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Terminates the walsenders of standbys that no longer confirm WAL. Such a walsender occupies its
 * standby's slot and delays the removal of the voter, and its own timeout is a minute. A standby
 * that lags in replay keeps its walsender for as long as it may have a WAL receiver, because it
 * could not reconnect [T15].
 */
final class SilentWalsenders {

    private static final Logger LOG = Logger.getLogger(SilentWalsenders.class);

    static final Duration SILENCE_THRESHOLD = Duration.ofSeconds(3);

    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    SilentWalsenders(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    /**
     * Returns the walsenders to terminate. Only time in which the primary responds counts as
     * silence.
     */
    List<NodeState.Sender> find(ClusterSpec spec, String primary, Evidence evidence) {
        List<NodeState.Sender> senders =
                evidence.state(primary).map(NodeState::senders).orElse(List.of());
        List<NodeState.Sender> silent = new ArrayList<>();
        for (ClusterSpec.Node node : spec.allNodes()) {
            NodeState.Sender behind =
                    senders.stream()
                            .filter(sender ->
                                    sender.name().equals(node.name())
                                            && sender.lagBytes() > 0
                                            && sender.flushLsn() != null)
                            .findFirst()
                            .orElse(null);
            Duration unconfirmed =
                    timers.track(node.name(), behind == null ? null : behind.flushLsn());
            if (behind != null
                    && unconfirmed.compareTo(SILENCE_THRESHOLD) >= 0
                    && !needsItsStream(node.name(), evidence)) {
                silent.add(behind);
            }
        }
        return silent;
    }

    private static boolean needsItsStream(String node, Evidence evidence) {
        return evidence.backlog(node).isPresent()
                && evidence.state(node).filter(state -> state.receiver() == null).isEmpty();
    }

    /** Terminates a walsender, unless it has confirmed more WAL or has been replaced meanwhile. */
    static void terminate(NodeAccess access, String primary, NodeState.Sender sender) {
        String sql =
                "select pg_terminate_backend(pid) from pg_stat_replication where application_name = %s and flush_lsn = %s and backend_start < now() - interval '%d s'"
                        .formatted(
                                Sql.literal(sender.name()),
                                Sql.literal(String.valueOf(sender.flushLsn())),
                                SILENCE_THRESHOLD.toSeconds());
        try (Session session = access.openUnlocked(primary)) {
            if (!session.query(sql, access.timing().step()).isEmpty()) {
                LOG.infof("terminated the walsender of a silent standby node=%s", sender.name());
            }
        } catch (NodeException e) {
            LOG.debugf(
                    "silent walsender not terminated node=%s cause=%s",
                    sender.name(), e.getMessage());
        }
    }
}

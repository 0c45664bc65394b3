package io.pgbaton.coordinator.identity;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Raises the alert {@code duplicate-standby} when a second server streams from the primary under a
 * voter's name, typically a copy of that voter. PostgreSQL counts its acknowledgements as the
 * voter's, and a failover would not find the commits that only the copy has. Used by one thread.
 */
public final class DuplicateStandbys {

    /**
     * How long a duplicate must persist before the alert is raised. A WAL sender that has lost its
     * standby remains until the decider terminates it, and resembles a duplicate in the meantime.
     */
    private static final Duration ALERT_AFTER = Duration.ofSeconds(10);

    private final RecoveryContext context;
    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    public DuplicateStandbys(RecoveryContext context, LongSupplier nanoTime) {
        this.context = context;
        this.timers = new Timers(nanoTime);
    }

    /** Checks the WAL senders of a primary that is serving. */
    public void check(Topology topology, Evidence evidence) {
        NodeState primary = evidence.state(topology.primary()).orElse(null);
        if (primary == null) {
            return;
        }
        for (ClusterSpec.Node node : context.spec().nodes()) {
            String name = node.name();
            boolean duplicated =
                    topology.voters().contains(name) && duplicated(name, primary, evidence);
            Alert alert = Alert.ofNode(context, name, AlertKind.DUPLICATE_STANDBY);
            if (timers.track(name, duplicated ? AlertKind.DUPLICATE_STANDBY : null)
                            .compareTo(ALERT_AFTER)
                    >= 0) {
                alert.raise(
                        Severity.CRITICAL,
                        "a server other than %s streams from %s with application_name %s. Its acknowledgements count as those of %s, so a failover can lose commits. Find it in pg_stat_replication, and stop it or change its application_name"
                                .formatted(name, topology.primary(), name, name));
            } else if (!duplicated) {
                alert.clear();
            }
        }
    }

    private static boolean duplicated(String node, NodeState primary, Evidence evidence) {
        long senders =
                primary.senders().stream()
                        .filter(sender ->
                                sender.name().equalsIgnoreCase(node) && sender.flushLsn() != null)
                        .count();
        boolean knownNotToStream =
                evidence.state(node).filter(state -> state.receiver() == null).isPresent();
        return senders > (knownNotToStream ? 0 : 1);
    }
}

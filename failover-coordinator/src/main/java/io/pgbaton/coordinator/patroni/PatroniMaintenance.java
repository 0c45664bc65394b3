package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.alerts.MisroutedPoolAlert;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Routine maintenance of a Patroni cluster between failovers and switchovers. Records the members
 * and the synchronous standbys in pgbaton's etcd keys, and raises alerts for problems that Patroni
 * does not fix.
 */
final class PatroniMaintenance {

    /**
     * How long a synchronous standby may be missing before the alert is raised. Patroni normally
     * names another within this time, as it does after each failover.
     */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final MisroutedPoolAlert pools;
    private final PatroniReadiness readiness;
    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    PatroniMaintenance(
            RecoveryContext context,
            JournalStore journalStore,
            MisroutedPoolAlert pools,
            PatroniReadiness readiness,
            LongSupplier nanoTime) {
        this.context = context;
        this.journalStore = journalStore;
        this.pools = pools;
        this.readiness = readiness;
        this.timers = new Timers(nanoTime);
    }

    /**
     * Runs one round of maintenance.
     *
     * @param unread why Patroni's keys can no longer be read, or empty if they can
     */
    void runRound(
            Topology topology, PatroniState patroni, Evidence evidence, Optional<String> unread) {
        recordMembers(patroni);
        pools.check(topology);
        readiness.checkAsync(topology, patroni, unread);
        patroni.rule(topology.epoch(), topology.primary())
                .filter(rule -> !rule.equals(topology.rule()))
                .ifPresent(rule -> journalStore.write(topology.withRule(rule, topology.why())));
        alertIfDegraded(topology, patroni);
        for (ClusterSpec.Node node : context.spec().nodes()) {
            boolean stray =
                    !node.name().equals(topology.primary())
                            && evidence.state(node.name())
                                    .filter(state -> !state.inRecovery() && !state.readOnly())
                                    .isPresent();
            Alert alert = Alert.ofNode(context, node.name(), AlertKind.STRAY_PRIMARY);
            if (stray) {
                alert.raise(
                        Severity.CRITICAL,
                        "%s accepts writes, but Patroni's leader is %s (split brain): stop PostgreSQL on that stray primary, and restart its Patroni"
                                .formatted(node.name(), topology.primary()));
            } else if (evidence.state(node.name()).isPresent()) {
                alert.clear();
            }
        }
    }

    /**
     * Raises the alert {@code degraded} if {@code synchronous_mode} is on but there is no
     * synchronous standby. With {@code synchronous_mode_strict}, commits wait instead, which the
     * alert {@code no-writes} reports.
     */
    private void alertIfDegraded(Topology topology, PatroniState patroni) {
        Alert degraded = Alert.ofCluster(context, AlertKind.DEGRADED);
        boolean alone = patroni.synchronous() && !patroni.strict() && patroni.sync().isEmpty();
        Duration lasts = timers.track(this, alone ? topology.epoch() : null);
        if (!alone) {
            degraded.clear();
        } else if (lasts.compareTo(TIMEOUT) >= 0) {
            degraded.raise(
                    Severity.CRITICAL,
                    "synchronous_mode is on, but Patroni has no synchronous standby: new commits exist only on "
                            + topology.primary()
                            + ", and are lost if that node is lost; start Patroni on another member");
        }
    }

    /**
     * Records Patroni's members as the cluster's nodes. A member that has disappeared stays in the
     * list, so that it is monitored and shown as down, until another member has its address or the
     * cluster file is applied again.
     */
    void recordMembers(PatroniState patroni) {
        List<ClusterSpec.Node> nodes =
                new ArrayList<>(
                        patroni.members().values().stream().map(PatroniMember::node).toList());
        context.spec().nodes().stream()
                .filter(known -> nodes.stream().noneMatch(now -> same(now, known)))
                .forEach(nodes::add);
        nodes.sort((one, other) -> one.name().compareTo(other.name()));
        if (!nodes.equals(context.spec().nodes())) {
            journalStore.writeMembers(nodes);
        }
    }

    private static boolean same(ClusterSpec.Node one, ClusterSpec.Node other) {
        return one.name().equals(other.name()) || one.endpoint().equals(other.endpoint());
    }
}

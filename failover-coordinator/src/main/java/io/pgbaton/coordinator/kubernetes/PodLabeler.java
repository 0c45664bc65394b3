package io.pgbaton.coordinator.kubernetes;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.NodePods;
import io.pgbaton.coordinator.context.NodePods.Labels;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.operations.alerts.AlertBoard;
import io.pgbaton.operations.status.ClusterStatus.NodeLine;
import io.pgbaton.operations.status.NodeLines;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the labels of a cluster's pods up to date during one term of a decider, so that Services
 * route clients to the right pods. Runs on its own thread, so that a slow API server does not delay
 * a failover.
 */
public final class PodLabeler implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(PodLabeler.class);
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Labels NONE = new Labels(null, false);

    private final DeciderContext decider;
    private final NodePods pods;
    private final AlertBoard alerts;
    private final PodLabels labels = new PodLabels(System::nanoTime);
    private final Timers timers = new Timers(System::nanoTime);
    private final PoolEndpoints pools;
    private final SharedHosts sharedHosts = new SharedHosts();
    private final Thread thread;
    private String inactiveFile = "";
    private List<ClusterSpec.Node> inactiveNodes = List.of();
    private volatile boolean closed;

    /** Starts the thread that updates the labels. */
    public PodLabeler(DeciderContext decider, NodePods pods, AlertBoard alerts) {
        this.decider = decider;
        this.pods = pods;
        this.alerts = alerts;
        this.pools =
                new PoolEndpoints(decider.store(), decider.pools(), pods.pools(), System::nanoTime);
        this.thread = Thread.ofVirtual().name("doors-" + decider.cluster()).start(this::run);
    }

    private void run() {
        long changeCount = 0;
        while (!closed) {
            try {
                decider.view().ifPresent(this::updateLabels);
            } catch (RuntimeException e) {
                LOG.warnf(e, "failed to update pod labels cluster=%s", decider.cluster());
                updateAlert(e.toString());
            }
            changeCount = pause(changeCount);
        }
        decider.pools().setOutOfService(Set.of());
    }

    /** Waits until the next pass is due, and returns the evidence's update counter. */
    private long pause(long changeCount) {
        try {
            if (decider.evidence().isIdle()) {
                return decider.evidence().await(changeCount, IDLE_INTERVAL);
            }
            Wait.sleepOrThrow(INTERVAL);
        } catch (InterruptedException e) {
            closed = true;
        }
        return changeCount;
    }

    private void updateLabels(ClusterView view) {
        ClusterSpec spec = view.spec();
        Topology topology = value(view.topology());
        if (spec == null || topology == null) {
            return;
        }
        Journal journal = value(view.journal());
        boolean moving = journal != null && journal.blocksClients(topology);
        String problem = null;
        try {
            unlabelInactiveSide(value(view.majorUpgrade()));
        } catch (IOException e) {
            problem = reason(e);
        }
        for (NodeLine node : NodeLines.of(seen(), spec, topology, journal, now())) {
            try {
                label(node, moving);
            } catch (IOException e) {
                problem = reason(e);
            }
        }
        try {
            pools.reconcile(spec, topology.epoch());
            warnOfSharedHosts(spec);
        } catch (IOException e) {
            problem = reason(e);
        }
        updateAlert(problem);
    }

    /**
     * After a switch between the sides of a major upgrade, no Service may route to the previous
     * one.
     */
    private void unlabelInactiveSide(@Nullable MajorUpgrade upgrade) throws IOException {
        if (upgrade == null || upgrade.hasEnded()) {
            return;
        }
        if (!upgrade.file().equals(inactiveFile)) {
            inactiveNodes = ClusterSpecReader.readStored(upgrade.file()).nodes();
            inactiveFile = upgrade.file();
        }
        for (ClusterSpec.Node node : inactiveNodes) {
            if (!pods.labels(node.name()).orElse(NONE).equals(NONE)) {
                pods.setLabels(node.name(), NONE);
            }
        }
    }

    private void warnOfSharedHosts(ClusterSpec spec) throws IOException {
        Map<String, String> hosts = new HashMap<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            pods.host(node.name()).ifPresent(host -> hosts.put(node.name(), host));
        }
        sharedHosts
                .newlyShared(hosts)
                .forEach((host, nodes) ->
                        LOG.warnf(
                                "several PostgreSQL pods run on one Kubernetes node and would fail together host=%s nodes=%s",
                                host, nodes));
    }

    private void label(NodeLine node, boolean moving) throws IOException {
        Optional<Labels> has = pods.labels(node.node());
        if (has.isEmpty()) {
            return;
        }
        Labels wanted = labels.of(node, moving, has.get());
        if (!wanted.equals(has.get())) {
            pods.setLabels(node.node(), wanted);
            LOG.infof(
                    "pod labels updated node=%s role=%s reads=%s why=%s",
                    node.node(), wanted.role(), wanted.reads(), node.noReads());
        }
    }

    private void updateAlert(@Nullable String problem) {
        if (problem == null) {
            timers.track(AlertKind.DOORS_NOT_KEPT, null);
            alerts.clear(decider.cluster(), AlertKind.DOORS_NOT_KEPT.label(), now());
        } else if (timers.track(AlertKind.DOORS_NOT_KEPT, true).compareTo(TIMEOUT) > 0) {
            alerts.open(
                    new AlertOpened(
                            decider.cluster(),
                            decider.cluster(),
                            AlertKind.DOORS_NOT_KEPT.label(),
                            Severity.WARNING.label(),
                            "The labels of the pods cannot be updated, so Services may route to the"
                                    + " wrong node or to a failed pool: "
                                    + problem,
                            AlertKind.DOORS_NOT_KEPT.runbook(),
                            now()));
        }
    }

    private List<NodeObserved> seen() {
        return decider.evidence().snapshot().byNode().values().stream()
                .flatMap(vantages -> vantages.values().stream())
                .map(AgedObservation::seen)
                .toList();
    }

    private Instant now() {
        return decider.clock().instant();
    }

    private static <T> @Nullable T value(@Nullable Versioned<T> versioned) {
        return versioned == null ? null : versioned.value();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    private static String reason(IOException e) {
        return Objects.requireNonNullElse(e.getMessage(), "the Kubernetes API did not respond");
    }
}

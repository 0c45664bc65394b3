package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.access.ScramSecret;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.domain.restore.RestoreResult;
import io.pgbaton.cluster.domain.restore.RoleSecrets;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.maintenance.RestartAlert;
import io.pgbaton.coordinator.recovery.Adoption;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import io.pgbaton.operations.rejoin.RestoreAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Handles a request for an in-place restore (PITR; docs/design/failover.md, "Back in time").
 * Restarts the nodes, each of which gets the restored data before it starts, and then adopts the
 * cluster with that data. The decider makes no other decisions about the cluster meanwhile.
 */
public final class InPlaceRestores {

    private static final Logger LOG = Logger.getLogger(InPlaceRestores.class);

    /** The interval between two checks of the nodes' progress reports. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /**
     * A node that reports no progress for this long is restarted. Nodes normally report every few
     * seconds.
     */
    private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Timers timers;
    private final NodeRestarts restarts;

    /**
     * @param nanoTime a monotonic clock
     */
    public InPlaceRestores(
            RecoveryContext context,
            JournalStore journalStore,
            NodeRestarts restarts,
            LongSupplier nanoTime) {
        this.restarts = restarts;
        this.context = context;
        this.journalStore = journalStore;
        this.timers = new Timers(nanoTime);
    }

    /**
     * Returns whether an in-place restore is in progress, during which no other decision may be
     * made. Otherwise deletes any stored password hashes.
     */
    public boolean isInProgress() {
        boolean persists = running().isPresent();
        if (!persists && journalStore.requests().roleSecrets().isPresent()) {
            journalStore.requests().roleSecrets(null);
        }
        return persists;
    }

    /**
     * Stores the password hashes of pgbaton's roles in etcd. This must happen before any node is
     * restarted, because the node that restores the backup reads them.
     */
    private void storePasswordHashes(Restoration restoration) {
        boolean reported =
                journalStore
                        .requests()
                        .roleSecrets()
                        .filter(known -> known.order().equals(restoration.id()))
                        .isPresent();
        if (reported) {
            return;
        }
        Map<String, String> secrets = new HashMap<>();
        ClusterSpec.Credentials roles = context.spec().credentials();
        for (ClusterSpec.Role role : List.of(roles.control(), roles.monitor())) {
            try {
                secrets.put(
                        role.user(),
                        ScramSecret.of(
                                        PasswordFile.read(role.passwordFile()),
                                        UUID.randomUUID().toString(),
                                        ScramSecret.DEFAULT_ITERATIONS)
                                .text());
            } catch (UnusablePasswordFile e) {
                LOG.infof(
                        "cannot read the role's password file role=%s reason=%s",
                        role.user(), e.getMessage());
            }
        }
        journalStore.requests().roleSecrets(new RoleSecrets(restoration.id(), secrets));
    }

    private Optional<Restoration> running() {
        return journalStore
                .requests()
                .restoration()
                .filter(restoration ->
                        !restoration.hasEnded() || !nodesWithRestoredData(restoration).isEmpty());
    }

    /**
     * Returns the nodes that must get their original data back, because the restore was canceled.
     */
    private Set<String> nodesWithRestoredData(Restoration restoration) {
        return restoration.state() == Restoration.State.CANCELLED ? ready(restoration) : Set.of();
    }

    private Set<String> ready(Restoration restoration) {
        return journalStore.requests().restoreProgress(restoration).values().stream()
                .filter(progress -> progress.step() == RestoreProgress.Step.READY)
                .map(RestoreProgress::node)
                .collect(Collectors.toSet());
    }

    /**
     * Performs the next step of the restore.
     *
     * @return the outcome once the cluster continues with the restored data; empty until then
     */
    public Optional<Outcome> advance() {
        if (!timers.claimIfDue(this, CHECK_INTERVAL)) {
            return Optional.empty();
        }
        journalStore.load();
        Optional<Restoration> running = running();
        if (running.isEmpty()) {
            return Optional.empty();
        }
        Restoration restoration = running.get();
        ClusterSpec spec = context.spec();
        if (restoration.hasEnded()) {
            Set<String> ready = ready(restoration);
            spec.nodes().stream()
                    .filter(node -> ready.contains(node.name()))
                    .forEach(node -> restart(restoration, node));
            return Optional.empty();
        }
        storePasswordHashes(restoration);
        ClusterSpec there =
                spec.withNodes(
                        spec.nodes().stream()
                                .filter(node -> !restoration.gone().contains(node.name()))
                                .toList());
        String waits = restartPendingNodes(restoration, there.nodes());
        if (!waits.isEmpty()) {
            recordWaitReason(restoration, waits);
            return Optional.empty();
        }
        Optional<RestoreResult> restored = journalStore.requests().restoreResult(restoration);
        if (restored.isPresent() && restoration.result() == null) {
            // From now on, the servers are identified by the restored system identifier.
            journalStore.requests().storeResult(restoration.withResult(restored.get()));
            return Optional.empty();
        }
        Set<String> without = new HashSet<>(restoration.gone());
        without.removeAll(ready(restoration));
        Outcome outcome = new Adoption(context, journalStore).resume(restoration, there, without);
        if (outcome instanceof Outcome.Refused refused) {
            recordWaitReason(restoration, describeNodes(refused.nodes()));
            return Optional.empty();
        }
        return Optional.of(outcome);
    }

    private void recordWaitReason(Restoration restoration, String waits) {
        if (!waits.equals(restoration.answer())) {
            LOG.infof("in-place restore request=%s %s", restoration.id(), waits);
            journalStore.requests().storeResult(restoration.withStatus(waits));
        }
    }

    private static String describeNodes(Map<String, String> nodes) {
        return nodes.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("; "));
    }

    /**
     * Restarts the nodes that report no progress, and describes what each unfinished node is doing.
     * Returns an empty string if all nodes are ready.
     */
    private String restartPendingNodes(Restoration restoration, List<ClusterSpec.Node> nodes) {
        Map<String, RestoreProgress> reported =
                journalStore.requests().restoreProgress(restoration);
        Set<String> awaited =
                RestoreAction.awaited(
                        restoration, nodes.stream().map(ClusterSpec.Node::name).toList(), reported);
        List<String> waits = new ArrayList<>();
        for (ClusterSpec.Node node : nodes) {
            RestoreProgress progress = reported.get(node.name());
            if (!awaited.contains(node.name())) {
                new RestartAlert(context, node.name()).clear();
                continue;
            }
            Duration silent =
                    timers.track(node.name(), progress == null ? restoration.id() : progress.at());
            if (progress == null || silent.compareTo(PROGRESS_TIMEOUT) > 0) {
                restarts.result(need(restoration, node))
                        .flatMap(NodeRestarts.Ended::problem)
                        .ifPresent(why ->
                                new RestartAlert(context, node.name())
                                        .raise(
                                                Severity.CRITICAL,
                                                "must be restarted for the in-place restore",
                                                why,
                                                false));
                restart(restoration, node);
            } else {
                // The node reports progress, so a restart that has not returned is still restoring
                // the data.
                restarts.forget(node.name(), Purpose.IN_PLACE_RESTORE);
                new RestartAlert(context, node.name()).clear();
            }
            waits.add(
                    node.name()
                            + (progress == null
                                    ? " is waiting for its restart"
                                    : " " + progress.doing()));
        }
        return String.join("; ", waits);
    }

    private void restart(Restoration restoration, ClusterSpec.Node node) {
        restarts.startIfDue(need(restoration, node), context.restart(), PROGRESS_TIMEOUT);
    }

    private static Need need(Restoration restoration, ClusterSpec.Node node) {
        return new Need(node, Purpose.IN_PLACE_RESTORE, restoration.id());
    }
}

package io.pgbaton.cli.backup;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.UnreachableTarget;
import io.pgbaton.backup.plan.RestorePlan;
import io.pgbaton.backup.plan.RunningCluster;
import io.pgbaton.backup.restore.Restore;
import io.pgbaton.backup.restore.RestoreGoal;
import io.pgbaton.backup.restore.TablespacesNotSupported;
import io.pgbaton.backup.tool.DeclaredBackup;
import io.pgbaton.cli.NodeQueries;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Progress;
import io.pgbaton.cli.Times;
import io.pgbaton.cli.TypedConfirmation;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.requests.RequestFailedException;
import io.pgbaton.operations.requests.RestoreRequests;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code pgbaton restore --in-place}: point-in-time recovery of the cluster itself. */
record InPlaceRestore(Pgbaton root, Store store, String cluster, TypedConfirmation confirmation) {

    /**
     * Prints the plan and the data loss, asks for confirmation, requests the restore and waits for
     * it to end.
     */
    int run(RestoreRequests.RestoreParameters parameters) {
        ClusterSpec spec = DeclaredBackup.of(store, cluster).spec();
        RestoreRequests restores = restores();
        Restoration planned = restores.plan(spec, parameters);
        if (NodeQueries.hasTablespaces(spec, planned.source())) {
            throw new TablespacesNotSupported();
        }
        Optional<Topology> topology = store.get(Key.topology(cluster)).map(Versioned::value);
        RunningCluster running =
                topology.map(current -> NodeQueries.identify(spec, current))
                        .orElse(RunningCluster.NONE);
        String source;
        try {
            RestorePlan plan =
                    new Restore(
                                    spec,
                                    RestoreGoal.copy(parameters.target(), running),
                                    _ -> {},
                                    NodeQueries.archiver(
                                            spec,
                                            topology.map(Topology::primary)
                                                    .filter(node ->
                                                            !parameters.gone().contains(node))))
                            .planInPlace();
            planned =
                    planned.withPlan(
                            plan.backup().label(), plan.timeline(), running.owns(plan.contents()));
            source = describe(plan);
        } catch (TablespacesNotSupported | UnreachableTarget e) {
            // Fail now: once the restore has started, clients cannot write until it is canceled.
            throw e;
        } catch (BackupException e) {
            source =
                    "a backup, if one covers the recovery target (this host cannot read the repository: "
                            + e.getMessage()
                            + ")";
        }
        if (!root.json()) {
            root.out().println(planText(spec, planned, source));
            root.out().flush();
        }
        confirmation.require(root, cluster);
        if (planned.replaced() > 0) {
            archiveNewest(spec, parameters);
        }
        Restoration ended =
                restores.run(
                        planned,
                        parameters.requester(),
                        new Progress(root)::printStep,
                        root.external()::sleep);
        return end(ended);
    }

    /** Cancels the restore in progress. */
    int cancel(Requester requester) {
        Restoration taken = restores().cancel(requester);
        return changed(
                taken,
                "the restore is canceled; the nodes restart with their previous data"
                        + (taken.discard() ? ", unless --discard has deleted it" : ""));
    }

    /**
     * Allows the restore in progress to continue without the given nodes, or to delete old data.
     */
    int allow(Requester requester, Set<String> gone, boolean discard) {
        confirmation.require(root, cluster);
        return changed(
                restores().allow(requester, gone, discard),
                "the restore continues with these options");
    }

    private RestoreRequests restores() {
        return new RestoreRequests(store, cluster, root.external().clock());
    }

    private int changed(Restoration restoration, String reported) {
        if (root.json()) {
            root.printJson(restoration);
        } else {
            root.out().println("cluster " + cluster + ": " + reported + "; see: pgbaton status");
        }
        return 0;
    }

    private String planText(ClusterSpec spec, Restoration planned, String source) {
        Instant now = root.external().clock().instant();
        Instant until = planned.recoveryTarget().time();
        List<String> others =
                spec.nodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> !node.equals(planned.source()))
                        .filter(node -> !planned.gone().contains(node))
                        .toList();
        return """
        cluster %s will be restored to %s
          %s restores %s
          %s: %s
          clients cannot write until all of these nodes are restored
          data loss: all commits after the recovery target
          %s\
        """
                .formatted(
                        cluster,
                        until == null
                                ? planned.recoveryTarget().describe()
                                : Times.since(until, now),
                        planned.source(),
                        source,
                        others.isEmpty() ? "no other nodes" : String.join(", ", others),
                        others.isEmpty()
                                ? "the primary would have no standby"
                                : "cloned from the restored node",
                        planned.discard()
                                ? "the old data is deleted on nodes that lack the disk space for both copies"
                                : "the old data is kept next to each data directory, with the suffix .pgbaton-before");
    }

    private static String describe(RestorePlan plan) {
        return "backup %s (%d MB%s) and replays the archived WAL of timeline %d%s"
                .formatted(
                        plan.backup().label(),
                        plan.backup().size() >> 20,
                        plan.intact() ? "" : ", with damaged pages",
                        plan.timeline(),
                        plan.target().foundOnlyByReplay()
                                ? "; if the target precedes that backup, older ones are tried"
                                : "");
    }

    /**
     * Makes the primary archive its latest WAL, because the recovery target may be only a minute
     * old. If the primary is down, this only prints a warning.
     */
    private void archiveNewest(ClusterSpec spec, RestoreRequests.RestoreParameters parameters) {
        Optional<String> primary =
                store.get(Key.topology(cluster))
                        .map(Versioned::value)
                        .map(Topology::primary)
                        .filter(node -> !parameters.gone().contains(node));
        if (primary.filter(node -> spec.node(node).isPresent()).isPresent()
                && !NodeQueries.archiveLatestWal(spec, primary.get())) {
            root.err()
                    .println(
                            "pgbaton: "
                                    + primary.get()
                                    + " did not archive its latest WAL; only the WAL that was archived earlier"
                                    + " is restored");
        }
    }

    private int end(Restoration ended) {
        boolean succeeded = ended.state() == Restoration.State.DONE;
        if (root.json()) {
            root.printJson(ended);
        } else if (succeeded) {
            root.out().println("cluster " + cluster + ": restored; " + ended.answer());
        } else {
            root.err()
                    .println(
                            "pgbaton: the restore of "
                                    + cluster
                                    + " did not complete: "
                                    + ended.answer());
        }
        if (succeeded) {
            backup(ended.author());
        }
        return succeeded ? 0 : 1;
    }

    /**
     * Requests the first backup of the new timeline from the backup-scheduler, without waiting for
     * it.
     */
    private void backup(String author) {
        try {
            new EtcdOperations(store, cluster, root.external().clock())
                    .submit(
                            new OperationRequest.TakeBackup("first backup after a restore", false),
                            author);
        } catch (RequestFailedException e) {
            // A backup is already in progress.
        }
    }
}

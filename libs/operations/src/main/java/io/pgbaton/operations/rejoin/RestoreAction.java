package io.pgbaton.operations.rejoin;

import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.domain.restore.RestoreProgress.Step;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The action that a node must take before PostgreSQL starts, when its cluster is restored in place
 * to an earlier point in time (docs/design/failover.md, "Back in time"). Performs no I/O.
 */
public sealed interface RestoreAction {

    /** Start the server, because the node already has the restored data. */
    record Start() implements RestoreAction {}

    /** Keep the server stopped, and check again later. */
    record Wait(String why) implements RestoreAction {}

    /** Restore from the backup repository, because this node is the source. */
    record Restore(Restoration restoration) implements RestoreAction {}

    /** Copy the restored data from another node. */
    record Copy(Restoration restoration, String from) implements RestoreAction {}

    /** Return to the node's previous data, because the restore was canceled. */
    record Undo(Restoration restoration) implements RestoreAction {}

    /**
     * Decides the node's action. The source restores only after every node that could acknowledge a
     * commit is stopped, as reported by that node's host or confirmed by the request's author.
     *
     * @param node the node's name; it has already reported that it is stopped
     * @param restored the id of the restore that produced the node's current data; empty if none
     *     did
     * @param data whether the node has any data of this cluster
     * @param restoration the latest restore request; null if there has been none
     * @param nodes the progress that each node has reported, for any request
     * @param concerned every node that is declared or recorded in etcd
     * @param primary the sealed primary; null if there is none
     * @return the action, or empty if no restore affects the node
     */
    static Optional<RestoreAction> of(
            String node,
            String restored,
            boolean data,
            @Nullable Restoration restoration,
            Map<String, RestoreProgress> nodes,
            Set<String> concerned,
            @Nullable String primary) {
        if (restoration == null) {
            return Optional.empty();
        }
        boolean made = restoration.id().equals(restored);
        if (restoration.state() == Restoration.State.DONE) {
            // The node missed the restore and must be copied. Its timeline number may have been
            // reused since, so pg_rewind could confuse the two timelines.
            return Optional.ofNullable(primary)
                    .filter(source -> data && !made && !source.equals(node))
                    .map(source -> new Copy(restoration, source));
        }
        if (restoration.state() == Restoration.State.CANCELLED) {
            return made ? Optional.of(new Undo(restoration)) : Optional.empty();
        }
        if (made) {
            return Optional.of(new Start());
        }
        if (!node.equals(restoration.source())) {
            boolean ready = hasReported(restoration, nodes, restoration.source(), Step.READY);
            return Optional.of(
                    ready
                            ? new Copy(restoration, restoration.source())
                            : new Wait(
                                    "is waiting for the restored data on " + restoration.source()));
        }
        Set<String> running = new TreeSet<>(concerned);
        running.remove(node);
        running.removeAll(restoration.gone());
        running.removeIf(other -> hasReported(restoration, nodes, other, Step.STOPPED));
        return Optional.of(
                running.isEmpty()
                        ? new Restore(restoration)
                        : new Wait(
                                "is waiting for these nodes to stop: "
                                        + String.join(", ", running)));
    }

    /**
     * Returns the nodes that the cluster still waits for before it resumes. Every node that is not
     * declared gone must have the restored data.
     *
     * @param declared every node of the cluster file
     * @param nodes the progress that each node has reported, for any request
     */
    static Set<String> awaited(
            Restoration restoration,
            Collection<String> declared,
            Map<String, RestoreProgress> nodes) {
        Set<String> awaited = new TreeSet<>(declared);
        awaited.removeAll(restoration.gone());
        awaited.removeIf(node -> hasReported(restoration, nodes, node, Step.READY));
        return awaited;
    }

    /** Returns whether a node has reported the given step of this restore, or a later one. */
    private static boolean hasReported(
            Restoration restoration, Map<String, RestoreProgress> nodes, String node, Step step) {
        RestoreProgress progress = nodes.get(node);
        return progress != null
                && progress.order().equals(restoration.id())
                && progress.step().compareTo(step) >= 0;
    }
}

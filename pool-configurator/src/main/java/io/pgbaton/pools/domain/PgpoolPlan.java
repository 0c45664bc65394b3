package io.pgbaton.pools.domain;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the PCP commands that route a pgpool-II to the primary.
 *
 * <ol>
 *   <li>pgpool is routed correctly if a new session reaches the identified primary on the sealed
 *       timeline. An old primary writes on an earlier timeline, if at all.
 *   <li>Otherwise pgpool is given the primary's backend number. It then does not search for a
 *       primary itself, which could wait for a dead host and find the wrong node. pgpool accepts
 *       that command only for an attached backend, so a detached one is attached first.
 *   <li>That command detaches all standbys. Each standby that streams from the primary is attached
 *       again, unless it must stay detached.
 * </ol>
 *
 * <p>A pgpool that sends no queries to standbys has only the primary attached. The new primary then
 * replaces the old one.
 *
 * @param timeline the timeline on which the target node was sealed as the primary
 */
public record PgpoolPlan(Target target, int timeline) {

    /** Returns whether the node that a session reached is the target primary. */
    public boolean fulfilledBy(ReachedNode reached) {
        return reached.identified() && !reached.recovering() && reached.timeline() == timeline;
    }

    /**
     * Returns the next command that is needed to make the target pgpool's primary.
     *
     * @param onlyThePrimary whether the standbys must stay detached
     */
    public PgpoolAction nextCommand(List<PgpoolBackend> backends, boolean onlyThePrimary) {
        Optional<PgpoolBackend> wanted = preferredBackend(backends, target.node());
        if (wanted.isEmpty()) {
            return new PgpoolAction.Refuse(
                    "pgpool.conf has no backend "
                            + target.endpoint()
                            + " ("
                            + target.node()
                            + "); add it with the host and port from the cluster file, and reload pgpool");
        }
        int id = wanted.get().id();
        if (wanted.get().attached()) {
            return new PgpoolAction.SetPrimary(id);
        }
        List<Integer> others = attachedToOtherNodes(backends);
        return onlyThePrimary && !others.isEmpty()
                ? new PgpoolAction.Replace(others, id)
                : new PgpoolAction.Attach(id);
    }

    /** Returns the numbers of the attached backends that are not the target. */
    public List<Integer> attachedToOtherNodes(List<PgpoolBackend> backends) {
        return backends.stream()
                .filter(backend -> backend.attached() && !backend.node().equals(target.node()))
                .map(PgpoolBackend::id)
                .toList();
    }

    /**
     * Returns the backends to attach. If a node is configured as two backends, one attached backend
     * is enough.
     *
     * @param returning the standbys that may be reattached
     */
    public List<PgpoolBackend> backendsToAttach(
            List<PgpoolBackend> backends, Set<String> returning) {
        return returning.stream()
                .sorted()
                .flatMap(node -> preferredBackend(backends, node).stream())
                .filter(backend -> !backend.attached())
                .toList();
    }

    /**
     * Returns a node's backend. If the node is configured twice, an attached backend is preferred.
     */
    private static Optional<PgpoolBackend> preferredBackend(
            List<PgpoolBackend> backends, String node) {
        List<PgpoolBackend> same = backends.stream().filter(b -> b.node().equals(node)).toList();
        return same.stream()
                .filter(PgpoolBackend::attached)
                .findFirst()
                .or(() -> same.stream().findFirst());
    }
}

package io.pgbaton.pools.domain;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a pgpool is led to a primary.
 *
 * <ol>
 *   <li>It is there when a new session reaches the identified primary on the sealed timeline: an
 *       old primary writes on an older one, if at all.
 *   <li>If not, it is told the node by number. It looks for no primary by itself then, which could
 *       take as long as a dead host, and find another. It takes that order only for a node that it
 *       uses: one that it does not is attached first.
 *   <li>That leaves it without standbys: each is attached again that streams from the primary,
 *       unless it is to stay out.
 * </ol>
 *
 * @param timeline that the target's node was sealed on
 */
public record PgpoolPlan(Target target, int timeline) {

    /** Whether clients reach the target. */
    public boolean fulfilledBy(ReachedNode reached) {
        return reached.identified() && !reached.recovering() && reached.timeline() == timeline;
    }

    /** The next step to having it write to the target. */
    public PgpoolAction lead(List<PgpoolBackend> backends) {
        Optional<PgpoolBackend> wanted = preferred(backends, target.node());
        if (wanted.isEmpty()) {
            return new PgpoolAction.Refuse(
                    "its pgpool.conf has no backend "
                            + target.endpoint()
                            + " ("
                            + target.node()
                            + "); add it as the cluster file writes it, and reload");
        }
        int id = wanted.get().id();
        return wanted.get().attached() ? new PgpoolAction.Lead(id) : new PgpoolAction.Attach(id);
    }

    /**
     * What it is to use again. A node that it has twice needs one of them.
     *
     * @param returning the standbys that it may be given back
     */
    public List<PgpoolBackend> complete(List<PgpoolBackend> backends, Set<String> returning) {
        return returning.stream()
                .sorted()
                .flatMap(node -> preferred(backends, node).stream())
                .filter(backend -> !backend.attached())
                .toList();
    }

    /** Of a node that it has twice the one that it uses. */
    private static Optional<PgpoolBackend> preferred(List<PgpoolBackend> backends, String node) {
        List<PgpoolBackend> same = backends.stream().filter(b -> b.node().equals(node)).toList();
        return same.stream()
                .filter(PgpoolBackend::attached)
                .findFirst()
                .or(() -> same.stream().findFirst());
    }
}

package io.pgbaton.pools.reconcile;

import static java.util.stream.Collectors.toSet;

import io.pgbaton.pools.domain.PgpoolBackend;
import io.pgbaton.pools.domain.ReattachBackoff;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which standbys may be reattached to a pgpool-II. A standby that an operator detached
 * stays detached until an operator attaches it. One that pgpool itself detaches is retried at
 * increasing intervals ({@link ReattachBackoff}).
 *
 * <p>A manual detach can be distinguished from an automatic one only until pgpool is given another
 * primary. pgpool is therefore queried as soon as a node is detached, before each change of the
 * primary, and before a node is reattached.
 */
final class PgpoolStandbys {

    private final Pgpool pgpool;
    private final ManualChanges maintenance;
    private final InstantSource clock;
    private final Set<String> evaluated = new HashSet<>();
    private ReattachBackoff reattachBackoff = ReattachBackoff.NONE;
    private Set<String> streaming = Set.of();
    private boolean noneKept;

    PgpoolStandbys(Pgpool pgpool, ManualChanges maintenance, InstantSource clock) {
        this.pgpool = pgpool;
        this.maintenance = maintenance;
        this.clock = clock;
    }

    /**
     * Returns the standbys that may be reattached now.
     *
     * @param primary the primary, which is always attached, even if an operator detached it
     * @param well the nodes that stream from the primary
     * @throws io.pgbaton.cluster.store.StoreUnavailable if it is unknown which standbys must stay
     *     detached
     */
    Set<String> reattachable(List<PgpoolBackend> backends, String primary, Set<String> well)
            throws ConsoleFailure {
        streaming = well;
        return reattachable(backends, primary);
    }

    /**
     * Returns the standbys that may be reattached now, based on the last known set of streaming
     * nodes. Also called before a command that detaches all standbys.
     */
    Set<String> reattachable(List<PgpoolBackend> backends, String primary) throws ConsoleFailure {
        Set<String> used =
                backends.stream()
                        .filter(PgpoolBackend::attached)
                        .map(PgpoolBackend::node)
                        .collect(toSet());
        Set<String> out =
                backends.stream()
                        .map(PgpoolBackend::node)
                        .filter(node -> !used.contains(node) && !node.equals(primary))
                        .collect(toSet());
        reattachBackoff = reattachBackoff.afterCheck(used, out, clock.instant());
        evaluated.retainAll(out);
        if (out.isEmpty() && noneKept) {
            return out;
        }
        Set<String> due =
                out.stream()
                        .filter(streaming::contains)
                        .filter(node -> reattachBackoff.due(node, clock.instant()))
                        .collect(toSet());
        Set<String> kept = manuallyDetached(backends, out, due);
        due.removeAll(kept);
        return due;
    }

    /** Records an attempt to reattach a node. */
    void reattached(String node) {
        reattachBackoff = reattachBackoff.afterAttempt(node, clock.instant());
    }

    /**
     * Returns the standbys that an operator has detached, and records them in etcd for all
     * configurators.
     */
    private Set<String> manuallyDetached(
            List<PgpoolBackend> backends, Set<String> out, Set<String> due) throws ConsoleFailure {
        Set<String> before = maintenance.names();
        Set<String> kept = new HashSet<>(before);
        kept.retainAll(out);
        Set<String> open = new HashSet<>(out);
        open.removeIf(
                node -> kept.contains(node) || evaluated.contains(node) && !due.contains(node));
        if (!open.isEmpty()) {
            Set<String> taken = new HashSet<>(pgpool.manuallyDetached(backends, streaming));
            taken.retainAll(open);
            kept.addAll(taken);
            evaluated.addAll(open);
        }
        if (!kept.equals(before)) {
            maintenance.replace(kept);
        }
        noneKept = kept.isEmpty();
        return kept;
    }
}

package io.pgbaton.operations.rejoin;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adjusts a node's {@link Preparation} for a cluster with two sites (docs/design/failover.md, "Two
 * sites"). Performs no I/O.
 *
 * @param record this site's record in etcd; null if it has never been the active or standby site
 *     alongside another
 */
public record SitePreparation(
        ClusterSpec spec, Preparation.EtcdState known, @Nullable SiteRecord record) {
    /**
     * The state that a running node of either site reports about itself.
     *
     * @param started its server's start time
     */
    public record NodeReport(String started, Promise promise) {}

    /**
     * The known state of a node's data directory.
     *
     * @param timeline the newest timeline in its WAL before any preparation; 0 if it has no data
     * @param stopped whether it is a standby that was shut down cleanly, as pg_rewind requires
     */
    public record Data(int timeline, boolean stopped) {}

    /**
     * Decides how the node may start.
     *
     * @param usual the decision that would apply in a cluster with one site
     * @param query queries the given nodes in parallel, and returns the replies of those that
     *     respond
     */
    public Preparation of(
            Preparation usual,
            Preparation.Node node,
            Data data,
            Function<List<ClusterSpec.Node>, Map<String, NodeReport>> query) {
        Topology topology = known.topology();
        return switch (usual) {
            case Preparation.Wait wait -> wait;
            case Preparation.BecomeStandby follow -> follow(follow, node.name(), data);
            case Preparation.StartUnchanged as when !node.standby() ->
                    data.timeline() == 0 ? as : asPrimary(as, node, query);
            case Preparation.StartUnchanged as ->
                    topology != null && shouldRebuildNow(node, data, topology)
                            ? follow(
                                    new Preparation.BecomeStandby(
                                            topology.primary(), topology.epoch(), false),
                                    node.name(),
                                    data)
                            : as;
        };
    }

    /**
     * Returns whether a diverged standby is to be rewound or re-cloned now. A standby that needs a
     * rewind but was not shut down cleanly starts first, and is restarted later.
     */
    private boolean shouldRebuildNow(Preparation.Node node, Data data, Topology topology) {
        Rejoin.How repair = requiredRebuild(node.name());
        return repair != null
                && spec.isRemote(topology.primary())
                && (known.journal() == null || known.journal().phase().terminal())
                && (requiresReclone(node.name(), data) ? node.mayReclone() : data.stopped());
    }

    private Preparation follow(Preparation.BecomeStandby follow, String node, Data data) {
        return new Preparation.BecomeStandby(
                follow.primary(),
                follow.epoch(),
                follow.cloneOnly() || requiresReclone(node, data));
    }

    /**
     * Returns whether the node must be re-cloned instead of rewound. Each site numbers its
     * timelines independently, so both can use the same number, and {@code pg_rewind} mistakes two
     * such timelines for one [V11].
     */
    private boolean requiresReclone(String node, Data data) {
        Topology topology = known.topology();
        return requiredRebuild(node) == Rejoin.How.RECLONED
                || (topology != null
                        && spec.isRemote(topology.primary())
                        && data.timeline() >= topology.timeline())
                || forkPoint(node)
                        .filter(left -> data.timeline() > left.fork().timeline())
                        .isPresent();
    }

    private Rejoin.@Nullable How requiredRebuild(String node) {
        return record == null ? null : record.astray().get(node);
    }

    /**
     * Returns the point at which the other site forked from the timeline that this node may still
     * be on.
     */
    public Optional<SiteRecord.BranchPoint> forkPoint(String node) {
        return record == null ? Optional.empty() : record.branchPoint(node);
    }

    /**
     * Decides whether a node may start as a primary. The other site is queried only if no server at
     * this site has kept running the whole time.
     */
    private Preparation asPrimary(
            Preparation.StartUnchanged usual,
            Preparation.Node node,
            Function<List<ClusterSpec.Node>, Map<String, NodeReport>> query) {
        Sites sites = Objects.requireNonNull(spec.sites());
        Epoch ours =
                Stream.of(
                                Stream.of(node.promise().epoch()),
                                Stream.ofNullable(known.topology()).map(Topology::epoch),
                                Stream.ofNullable(known.journal())
                                        .filter(journal -> !journal.awaitingBaton())
                                        .map(Journal::epoch))
                        .flatMap(Function.identity())
                        .filter(sites::owns)
                        .max(Comparator.naturalOrder())
                        .orElse(Epoch.NONE);
        Predicate<Epoch> later = epoch -> !sites.owns(epoch) && epoch.compareTo(ours) > 0;
        Preparation replaced =
                new Preparation.Wait("site " + sites.other() + " has become the active site");
        if (later.test(node.promise().epoch())
                || (record != null && later.test(record.replacedIn()))) {
            return replaced;
        }
        if (record != null
                && query
                        .apply(
                                spec.nodes().stream()
                                        .filter(other -> !other.name().equals(node.name()))
                                        .toList())
                        .entrySet()
                        .stream()
                        .anyMatch(word ->
                                record.isWitness(word.getKey(), word.getValue().started()))) {
            return usual;
        }
        Collection<NodeReport> remote = query.apply(spec.remoteNodes()).values();
        if (remote.stream().anyMatch(word -> later.test(word.promise().epoch()))) {
            return replaced;
        }
        return !remote.isEmpty() || record == null || sites.afterOutage() == Sites.AfterOutage.SERVE
                ? usual
                : new Preparation.Wait(
                        "all of site %s was down, and site %s cannot be reached to check whether it is active; see pgbaton site status"
                                .formatted(sites.here(), sites.other()));
    }
}

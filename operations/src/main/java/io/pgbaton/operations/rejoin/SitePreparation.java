package io.pgbaton.operations.rejoin;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.domain.Topology;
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
 * What a second site changes of a node's {@link Preparation} (docs/failover.md, "Two sites"). Pure.
 *
 * @param record null: this site has never served or followed beside another
 */
public record SitePreparation(
        ClusterSpec spec, Preparation.Known known, @Nullable SiteRecord record) {
    /**
     * What a node of either site says of itself.
     *
     * @param started when its server did
     */
    public record Word(String started, Promise promise) {}

    /**
     * What is known of a node's data.
     *
     * @param timeline the newest that its log had before anything was done to it; 0: it has none
     * @param stopped whether it is a standby that was shut down in good order, as a rewind needs it
     */
    public record Data(int timeline, boolean stopped) {}

    /**
     * Decides.
     *
     * @param usual what a cluster with one site would do
     * @param asking has these nodes asked, all at once; what those say that answer
     */
    public Preparation of(
            Preparation usual,
            Preparation.Node node,
            Data data,
            Function<List<ClusterSpec.Node>, Map<String, Word>> asking) {
        Topology topology = known.topology();
        return switch (usual) {
            case Preparation.Wait wait -> wait;
            case Preparation.Follow follow -> follow(follow, node.name(), data);
            case Preparation.AsItIs as when !node.standby() ->
                    data.timeline() == 0 ? as : asPrimary(as, node, asking);
            case Preparation.AsItIs as ->
                    topology != null && rebuilt(node, data, topology)
                            ? follow(
                                    new Preparation.Follow(
                                            topology.primary(), topology.epoch(), false),
                                    node.name(),
                                    data)
                            : as;
        };
    }

    /** One that was not shut down in good order starts first, and is restarted. */
    private boolean rebuilt(Preparation.Node node, Data data, Topology topology) {
        Rejoin.How cure = cure(node.name());
        return cure != null
                && spec.isFar(topology.primary())
                && (known.journal() == null || known.journal().phase().terminal())
                && (cloneOnly(node.name(), data) ? node.mayReclone() : data.stopped());
    }

    private Preparation follow(Preparation.Follow follow, String node, Data data) {
        return new Preparation.Follow(
                follow.primary(), follow.epoch(), follow.cloneOnly() || cloneOnly(node, data));
    }

    /**
     * Each site counts timelines by itself, so both can own the same number, and {@code pg_rewind}
     * takes two such logs for one [V11].
     */
    private boolean cloneOnly(String node, Data data) {
        Topology topology = known.topology();
        return cure(node) == Rejoin.How.RECLONED
                || (topology != null
                        && spec.isFar(topology.primary())
                        && data.timeline() >= topology.timeline())
                || left(node).filter(left -> data.timeline() > left.fork().timeline()).isPresent();
    }

    private Rejoin.@Nullable How cure(String node) {
        return record == null ? null : record.astray().get(node);
    }

    /** Where the other site has left the line that this node may still be on. */
    public Optional<SiteRecord.Left> left(String node) {
        return record == null ? Optional.empty() : record.leftBehind(node);
    }

    /** The other site is asked only where no server here has run all the while. */
    private Preparation asPrimary(
            Preparation.AsItIs usual,
            Preparation.Node node,
            Function<List<ClusterSpec.Node>, Map<String, Word>> asking) {
        Sites sites = Objects.requireNonNull(spec.sites());
        Epoch ours =
                Stream.of(
                                Stream.of(node.promise().epoch()),
                                Stream.ofNullable(known.topology()).map(Topology::epoch),
                                Stream.ofNullable(known.journal())
                                        .filter(journal -> !journal.awaits())
                                        .map(Journal::epoch))
                        .flatMap(Function.identity())
                        .filter(sites::owns)
                        .max(Comparator.naturalOrder())
                        .orElse(Epoch.NONE);
        Predicate<Epoch> later = epoch -> !sites.owns(epoch) && epoch.compareTo(ours) > 0;
        Preparation replaced =
                new Preparation.Wait("site " + sites.other() + " has taken the writes");
        if (later.test(node.promise().epoch())
                || (record != null && later.test(record.replacedIn()))) {
            return replaced;
        }
        if (record != null
                && asking
                        .apply(
                                spec.nodes().stream()
                                        .filter(other -> !other.name().equals(node.name()))
                                        .toList())
                        .entrySet()
                        .stream()
                        .anyMatch(
                                word ->
                                        record.isWitness(
                                                word.getKey(), word.getValue().started()))) {
            return usual;
        }
        Collection<Word> far = asking.apply(spec.farNodes()).values();
        if (far.stream().anyMatch(word -> later.test(word.promise().epoch()))) {
            return replaced;
        }
        return !far.isEmpty() || record == null || sites.afterOutage() == Sites.AfterOutage.SERVE
                ? usual
                : new Preparation.Wait(
                        "site %s was down as a whole, and site %s does not say whether it serves; see pgbaton site status"
                                .formatted(sites.here(), sites.other()));
    }
}

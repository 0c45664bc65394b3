package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.SiteNote;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The nodes of both sites at one instant. Pure.
 *
 * @param looks of the nodes that answer
 * @param refusing the nodes where nobody listens
 * @param unasked the nodes at which the first look has not ended yet
 * @param promised the highest that each node was ever seen with: a promise never goes down (I12)
 */
public record SiteSight(
        ClusterSpec spec,
        Map<String, NodeLook> looks,
        Set<String> refusing,
        Set<String> unasked,
        Map<String, Promise> promised) {
    public SiteSight {
        looks = Map.copyOf(looks);
        refusing = Set.copyOf(refusing);
        unasked = Set.copyOf(unasked);
        promised = Map.copyOf(promised);
    }

    public Sites sites() {
        return Objects.requireNonNull(spec.sites(), "a cluster with sites");
    }

    public Optional<NodeLook> of(String node) {
        return Optional.ofNullable(looks.get(node));
    }

    /** Those of this site that answer. */
    public SortedMap<String, NodeLook> home() {
        return among(spec.nodes());
    }

    /** Those of the other site that answer. */
    public SortedMap<String, NodeLook> far() {
        return among(spec.farNodes());
    }

    private SortedMap<String, NodeLook> among(List<ClusterSpec.Node> nodes) {
        SortedMap<String, NodeLook> found = new TreeMap<>();
        nodes.forEach(node -> of(node.name()).ifPresent(look -> found.put(node.name(), look)));
        return found;
    }

    /** The standbys of this site that could be promoted. */
    public SortedMap<String, NodeLook> candidates() {
        SortedMap<String, NodeLook> found = home();
        found.entrySet()
                .removeIf(
                        node ->
                                !node.getValue().standby()
                                        || node.getValue().delayed()
                                        || !spec.nodeOrThrow(node.getKey()).promotable());
        return found;
    }

    /** The newest epoch that any node has promised, of those that pass. */
    public Epoch newest(Predicate<Epoch> which) {
        return promised.values().stream()
                .map(Promise::epoch)
                .filter(which)
                .max(Comparator.naturalOrder())
                .orElse(Epoch.NONE);
    }

    /** The newest epoch that any node has promised. */
    public Epoch newest() {
        return newest(any -> true);
    }

    /**
     * What the other site has sealed last, as its primary of that epoch tells; where none does, as
     * far as that has reached any node.
     */
    public Optional<SiteNote.Serving> theirs() {
        return looks.entrySet().stream()
                .sorted(Comparator.comparing(node -> node.getValue().standby()))
                .flatMap(node -> node.getValue().note(SiteNote.Serving.class).stream())
                .filter(note -> spec.isFar(note.topology().primary()))
                .max(Comparator.comparing(note -> note.topology().epoch()));
    }

    /**
     * The nodes of this site that are on the line of an epoch: its primary, and who follows that.
     */
    public Set<String> onTheLine(Topology topology) {
        SortedMap<String, NodeLook> found = home();
        found.entrySet()
                .removeIf(
                        node ->
                                !node.getValue().follows(topology.epoch(), node.getKey())
                                        && !(node.getKey().equals(topology.primary())
                                                && node.getValue().takesWrites()));
        return found.keySet();
    }

    /**
     * Returns the nodes of this site that still need the rewind or re-clone that a note asks for.
     * The note can be out of date, for example if the link failed just after a rewind.
     */
    public SortedMap<String, Rejoin.How> stillAstray(SiteNote.Serving note) {
        Set<String> following = onTheLine(note.topology());
        SortedMap<String, Rejoin.How> astray = new TreeMap<>(note.astray());
        astray.keySet().removeIf(node -> following.contains(node) || spec.node(node).isEmpty());
        astray.entrySet()
                .removeIf(
                        node ->
                                node.getValue() == Rejoin.How.REWOUND
                                        && hasReplayed(node.getKey(), note.topology()));
        return astray;
    }

    /** A node that has replayed an epoch's marker has not diverged from that epoch's primary. */
    private boolean hasReplayed(String node, Topology topology) {
        return of(node).map(NodeLook::marker)
                .filter(marker -> marker.epoch().equals(topology.epoch()))
                .filter(marker -> marker.node().equals(topology.primary()))
                .isPresent();
    }

    /**
     * Until when a standby has all that the primary's site has committed. One that has not followed
     * that site yet has heartbeats of its own, which prove nothing.
     */
    public Optional<Instant> completeUntil(String node, Topology topology) {
        return of(node).filter(
                        look ->
                                look.standby()
                                        && spec.isFar(look.marker().node())
                                                == spec.isFar(topology.primary()))
                .map(NodeLook::heartbeat);
    }

    /** A record by which the servers of this site that run now show that it has been up since. */
    public SiteRecord witnessing(SiteRecord record) {
        Map<String, String> starts = new TreeMap<>(record.witnesses());
        home().forEach((node, look) -> starts.put(node, look.started()));
        return record.witnessedBy(starts);
    }
}

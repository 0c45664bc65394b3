package io.pgbaton.coordinator.domain.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.domain.site.SiteRecord;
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
 * A snapshot of the nodes of both sites. Has no side effects.
 *
 * @param states the state of each node that responds
 * @param refusing the nodes that refuse connections
 * @param unasked the nodes whose first check has not finished yet
 * @param promised the highest promise ever seen on each node; a promise never decreases (I12)
 */
public record SiteSnapshot(
        ClusterSpec spec,
        Map<String, SiteNodeState> states,
        Set<String> refusing,
        Set<String> unasked,
        Map<String, Promise> promised) {
    public SiteSnapshot {
        states = Map.copyOf(states);
        refusing = Set.copyOf(refusing);
        unasked = Set.copyOf(unasked);
        promised = Map.copyOf(promised);
    }

    public Sites sites() {
        return Objects.requireNonNull(spec.sites(), "the cluster file declares no sites");
    }

    public Optional<SiteNodeState> of(String node) {
        return Optional.ofNullable(states.get(node));
    }

    /** Returns the nodes of this site that respond. */
    public SortedMap<String, SiteNodeState> localNodes() {
        return statesOf(spec.nodes());
    }

    /** Returns the nodes of the other site that respond. */
    public SortedMap<String, SiteNodeState> remoteNodes() {
        return statesOf(spec.remoteNodes());
    }

    private SortedMap<String, SiteNodeState> statesOf(List<ClusterSpec.Node> nodes) {
        SortedMap<String, SiteNodeState> found = new TreeMap<>();
        nodes.forEach(node -> of(node.name()).ifPresent(state -> found.put(node.name(), state)));
        return found;
    }

    /** Returns the standbys of this site that could be promoted. */
    public SortedMap<String, SiteNodeState> candidates() {
        SortedMap<String, SiteNodeState> found = localNodes();
        found.entrySet()
                .removeIf(node ->
                        !node.getValue().standby()
                                || node.getValue().delayed()
                                || !spec.nodeOrThrow(node.getKey()).promotable());
        return found;
    }

    /** Returns the newest epoch that matches the predicate and that any node has promised. */
    public Epoch newest(Predicate<Epoch> which) {
        return promised.values().stream()
                .map(Promise::epoch)
                .filter(which)
                .max(Comparator.naturalOrder())
                .orElse(Epoch.NONE);
    }

    /** Returns the newest epoch that any node has promised. */
    public Epoch newest() {
        return newest(any -> true);
    }

    /**
     * Returns the note with the other site's latest sealed topology. The copy on that epoch's
     * primary is preferred; otherwise the newest copy that has reached any node is used.
     */
    public Optional<SiteNote.Serving> otherSiteNote() {
        return states.entrySet().stream()
                .sorted(Comparator.comparing(node -> node.getValue().standby()))
                .flatMap(node -> node.getValue().note(SiteNote.Serving.class).stream())
                .filter(note -> spec.isRemote(note.topology().primary()))
                .max(Comparator.comparing(note -> note.topology().epoch()));
    }

    /**
     * Returns the nodes of this site that are known to share an epoch's WAL history: its primary,
     * and the standbys that stream from that primary.
     */
    public Set<String> nodesSharingHistory(Topology topology) {
        SortedMap<String, SiteNodeState> found = localNodes();
        found.entrySet()
                .removeIf(node ->
                        !node.getValue().follows(topology.epoch(), node.getKey())
                                && !(node.getKey().equals(topology.primary())
                                        && node.getValue().acceptsWrites()));
        return found.keySet();
    }

    /**
     * Returns the nodes of this site that still need the rewind or re-clone that a note asks for.
     * The note can be out of date, for example if the link failed just after a rewind.
     */
    public SortedMap<String, Rejoin.How> stillDiverged(SiteNote.Serving note) {
        Set<String> following = nodesSharingHistory(note.topology());
        SortedMap<String, Rejoin.How> diverged = new TreeMap<>(note.astray());
        diverged.keySet().removeIf(node -> following.contains(node) || spec.node(node).isEmpty());
        diverged.entrySet()
                .removeIf(node ->
                        node.getValue() == Rejoin.How.REWOUND
                                && hasReplayed(node.getKey(), note.topology()));
        return diverged;
    }

    /** A node that has replayed an epoch's marker has not diverged from that epoch's primary. */
    private boolean hasReplayed(String node, Topology topology) {
        return of(node).map(SiteNodeState::marker)
                .filter(marker -> marker.epoch().equals(topology.epoch()))
                .filter(marker -> marker.node().equals(topology.primary()))
                .isPresent();
    }

    /**
     * Returns the time up to which a standby has all commits of the primary's site. Returns empty
     * for a standby that has not followed that site yet, because its heartbeats are from its own
     * site and prove nothing.
     */
    public Optional<Instant> completeUntil(String node, Topology topology) {
        return of(node).filter(state ->
                        state.standby()
                                && spec.isRemote(state.marker().node())
                                        == spec.isRemote(topology.primary()))
                .map(SiteNodeState::heartbeat);
    }

    /**
     * Returns the record with the start times of this site's running servers. A server that later
     * has the same start time proves that the site has been up since.
     */
    public SiteRecord withStartTimes(SiteRecord record) {
        Map<String, String> starts = new TreeMap<>(record.witnesses());
        localNodes().forEach((node, state) -> starts.put(node, state.started()));
        return record.witnessedBy(starts);
    }
}

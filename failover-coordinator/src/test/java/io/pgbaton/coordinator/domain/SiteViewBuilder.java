package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds one site's view of pg1 to pg3 at site a, and of pg4 and pg5 at site b. By default no node
 * responds.
 */
public final class SiteViewBuilder {
    public static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    private final ClusterSpec spec;
    private final Map<String, SiteNodeState> states = new HashMap<>();
    private final Set<String> refusing = new HashSet<>();
    private final Set<String> unasked = new HashSet<>();

    public SiteViewBuilder(String site, String keys) {
        this.spec = ClusterFiles.atSite(site, keys);
    }

    public static Topology topology(long number, String primary, String voter) {
        Epoch epoch = new Epoch(number);
        return new Topology(
                epoch,
                primary,
                new QuorumRule(epoch, primary, new TreeSet<>(Set.of(voter)), 1),
                null,
                1,
                NOON,
                "a test");
    }

    public SiteViewBuilder primary(String node, long epoch) {
        return primary(node, epoch, 0);
    }

    /** Adds a primary that has written {@code ahead} bytes more than the standbys have replayed. */
    public SiteViewBuilder primary(String node, long epoch, long ahead) {
        states.put(
                node, look(false, null, new Marker(new Epoch(epoch), node, Lsn.ZERO), NOON, ahead));
        return this;
    }

    /**
     * Adds a standby that follows the primary of an epoch, and whose newest heartbeat is {@code
     * behind} seconds old.
     */
    public SiteViewBuilder standby(String node, long epoch, String primary, int behind) {
        states.put(
                node,
                look(
                        true,
                        SlotNames.of(new Epoch(epoch), node),
                        new Marker(new Epoch(epoch), primary, Lsn.ZERO),
                        NOON.minusSeconds(behind),
                        0));
        return this;
    }

    /** Adds a standby that has replayed an epoch's marker, and now has no WAL receiver. */
    public SiteViewBuilder disconnected(String node, long epoch, String primary) {
        states.put(
                node, look(true, null, new Marker(new Epoch(epoch), primary, Lsn.ZERO), NOON, 0));
        return this;
    }

    public SiteViewBuilder refusing(String... nodes) {
        refusing.addAll(List.of(nodes));
        return this;
    }

    public SiteViewBuilder unasked(String node) {
        unasked.add(node);
        return this;
    }

    public SiteSnapshot now() {
        return new SiteSnapshot(
                spec,
                states,
                refusing,
                unasked,
                states.entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey, node -> node.getValue().promise())));
    }

    private static SiteNodeState look(
            boolean standby, @Nullable String slot, Marker marker, Instant heartbeat, long lsn) {
        return new SiteNodeState(
                "7",
                "100.5",
                "2.36",
                new Promise(marker.epoch(), 9),
                standby,
                false,
                false,
                slot,
                new Lsn(lsn),
                heartbeat,
                marker,
                null,
                List.of());
    }
}

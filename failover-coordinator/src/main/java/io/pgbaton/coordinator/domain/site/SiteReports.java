package io.pgbaton.coordinator.domain.site;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.domain.site.SiteReport.State;
import io.pgbaton.cluster.domain.site.TakeoverReadiness;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the status report on both sites, and the texts derived from it. Has no side effects. */
public final class SiteReports {
    private SiteReports() {}

    /**
     * Returns the current status report on both sites.
     *
     * @param before the previous report; an unreachable site is assumed to still have the data that
     *     it had then
     */
    public static SiteReport of(
            SiteSnapshot snapshot,
            SiteReport.Role role,
            Topology topology,
            List<String> lost,
            @Nullable TakeoverReadiness takeover,
            @Nullable SiteReport before,
            Instant now) {
        Sites sites = snapshot.sites();
        List<SiteReport.NodeLine> lines = new ArrayList<>();
        List<Instant> complete = new ArrayList<>();
        for (ClusterSpec.Node node : snapshot.spec().allNodes()) {
            String name = node.name();
            Optional<Instant> until = snapshot.completeUntil(name, topology);
            boolean remote = snapshot.spec().isRemote(name);
            lines.add(
                    new SiteReport.NodeLine(
                            name,
                            remote ? sites.other() : sites.here(),
                            state(snapshot, name, topology),
                            until.orElse(null)));
            if (node.promotable() && remote != snapshot.spec().isRemote(topology.primary())) {
                until.ifPresent(complete::add);
            }
        }
        lines.sort(Comparator.comparing(line -> !line.site().equals(sites.first())));
        Instant known = before != null && before.role() == role ? before.completeUntil() : null;
        return new SiteReport(
                now,
                sites.here(),
                sites.other(),
                role,
                !snapshot.remoteNodes().isEmpty(),
                complete.isEmpty() ? known : Collections.max(complete),
                lines,
                lost,
                takeover);
    }

    private static State state(SiteSnapshot snapshot, String node, Topology topology) {
        SiteNodeState state = snapshot.of(node).orElse(null);
        if (state == null) {
            return snapshot.refusing().contains(node) ? State.DOWN : State.SILENT;
        }
        if (state.standby()) {
            return state.follows(topology.epoch(), node)
                    ? State.REPLICATING
                    : State.NOT_REPLICATING;
        }
        return state.acceptsWrites() ? State.WRITABLE : State.NOT_WRITABLE;
    }

    /**
     * Describes each promotable node of the standby site whose replication lag exceeds {@code
     * sites.maxLag} or is unknown.
     */
    public static List<String> describeLaggingNodes(
            SiteReport report, ClusterSpec spec, Topology topology) {
        Instant oldest = report.at().minus(Objects.requireNonNull(spec.sites()).maxLag());
        return report.nodes().stream()
                .filter(line -> spec.isRemote(line.node()) != spec.isRemote(topology.primary()))
                .filter(line -> spec.nodeOrThrow(line.node()).promotable())
                .filter(line ->
                        line.completeUntil() == null || line.completeUntil().isBefore(oldest))
                .map(line ->
                        "%s (%s%s)"
                                .formatted(
                                        line.node(),
                                        line.stateText(),
                                        line.completeUntil() == null
                                                ? ""
                                                : ", complete until "
                                                        + line.completeUntil()
                                                                .truncatedTo(ChronoUnit.SECONDS)))
                .toList();
    }

    /**
     * Describes the diverged data that nodes saved when they rejoined, and that no operator has
     * acknowledged yet.
     */
    public static List<String> describeDivergedData(Collection<Rejoin> rejoins) {
        return rejoins.stream()
                .filter(rejoin -> rejoin.kept() != null)
                .map(rejoin ->
                        "%s had %s; its data from before are in %s"
                                .formatted(
                                        rejoin.node(),
                                        rejoin.lost() == null
                                                ? "an unknown number of transactions"
                                                : rejoin.lost() + ", heartbeats among them",
                                        rejoin.kept()))
                .toList();
    }
}

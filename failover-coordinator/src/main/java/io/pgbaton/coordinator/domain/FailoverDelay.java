package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reason to leave a failed primary in place for a limited time, because a failover could not
 * restore writes sooner than the primary's return (docs/design/decisions/0161). A delay changes
 * nothing on any node. Has no side effects.
 *
 * @param text one clause for operators
 * @param nodes the nodes that are waited for, each with the reason
 */
public record FailoverDelay(Veto veto, String text, Map<String, String> nodes) {

    /** How long the voters' streams survive a stall, as set in {@code primary_conninfo}. */
    static final Duration MAX_STALL = Duration.ofMinutes(1);

    /** A shorter replay is left to the drain of a recovery. */
    public static final Duration SHORT_REPLAY = Duration.ofSeconds(1);

    /**
     * Returns the delay for a primary whose only remaining standby could not accept writes if it
     * were promoted.
     *
     * @param failingFor how long the primary has been failing
     */
    public static Optional<FailoverDelay> forPrimary(
            ClusterSpec spec,
            Topology topology,
            Collection<EpochRecord> epochs,
            Evidence evidence,
            Duration failingFor) {
        Map<String, String> missing = new TreeMap<>();
        Set<String> standbys = new TreeSet<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            String name = node.name();
            if (name.equals(topology.primary()) || !canAcknowledge(spec, topology, name)) {
                continue;
            }
            Eligibility.ignoringDeclaration(name)
                    .requireSeenAsStandby(evidence)
                    .objection()
                    .or(() ->
                            epochs.stream()
                                    .filter(record ->
                                            record.toReclone().contains(name)
                                                    && !topology.voters().contains(name))
                                    .findAny()
                                    .map(_ -> "must be re-cloned"))
                    .ifPresentOrElse(why -> missing.put(name, why), () -> standbys.add(name));
        }
        if (!mayWaitForPrimary(spec, failingFor) || restoresWrites(spec, topology, standbys)) {
            return Optional.empty();
        }
        return Optional.of(
                new FailoverDelay(
                        Veto.WAITING_FOR_PRIMARY,
                        "%s, so the failover waits up to %s for %s to return (failover.waitForPrimary); start %s"
                                .formatted(
                                        Veto.WAITING_FOR_PRIMARY.text(),
                                        Quantity.format(spec.failover().waitForPrimary()),
                                        topology.primary(),
                                        Stream.concat(
                                                        Stream.of(topology.primary()),
                                                        missing.keySet().stream())
                                                .collect(Collectors.joining(" or "))),
                        missing));
    }

    /** Returns whether a failover that cannot restore writes still waits for the primary. */
    public static boolean mayWaitForPrimary(ClusterSpec spec, Duration failingFor) {
        return spec.durability().whenShort() == ClusterSpec.WhenShort.BLOCK
                && failingFor.compareTo(spec.failover().waitForPrimary()) < 0;
    }

    /** Returns whether these standbys include both a new primary and a voter for it. */
    public static boolean restoresWrites(
            ClusterSpec spec, Topology topology, Collection<String> standbys) {
        return standbys.stream().filter(node -> canAcknowledge(spec, topology, node)).count() >= 2;
    }

    private static boolean canAcknowledge(ClusterSpec spec, Topology topology, String node) {
        return spec.nodeOrThrow(node).promotable() || topology.voters().contains(node);
    }

    /**
     * Returns the delay for a primary that may only have stalled, while a failover would have to
     * wait for replay anyway. Ending a lagging voter's stream would stop writes until that voter
     * has replayed its WAL, even if the primary resumed [T15].
     *
     * @param failingFor how long the primary has been failing
     */
    public static Optional<FailoverDelay> forReplay(
            Topology topology, Verdict verdict, Evidence evidence, Duration failingFor) {
        if (verdict instanceof Verdict.Dead || failingFor.compareTo(MAX_STALL) >= 0) {
            return Optional.empty();
        }
        return ReplayWait.of(topology.rules(), evidence)
                .filter(wait -> wait.backlog().advancesForLongerThan(SHORT_REPLAY))
                .map(wait ->
                        new FailoverDelay(
                                Veto.WAITING_FOR_REPLAY,
                                "%s; the failover starts after that, unless %s has recovered"
                                        .formatted(wait.describe(), topology.primary()),
                                Map.of(wait.node(), wait.reason())));
    }
}

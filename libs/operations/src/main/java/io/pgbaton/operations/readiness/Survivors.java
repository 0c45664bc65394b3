package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.domain.FailureForecast.Loss;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is left of a cluster after the loss of a host, zone or region, and whether that is enough.
 *
 * @param kind {@code host}, {@code zone} or {@code region}
 * @param nodes the promotable nodes that are left, possibly including the primary
 * @param coordinators the number of coordinators that are left
 */
public record Survivors(
        String kind,
        Topology topology,
        Set<String> nodes,
        Count monitors,
        Count etcdMembers,
        int coordinators) {

    /** How many components of one kind are left, out of all that count toward a majority. */
    public record Count(int left, int all) {

        boolean isMajority() {
            return left > all / 2;
        }
    }

    /**
     * Returns the effect of the loss.
     *
     * @param part what was lost, such as "the zone a"
     */
    public Loss effect(String part, ClusterSpec.WhenShort whenShort) {
        if (nodes.contains(topology.primary())) {
            return withPrimary(part, whenShort);
        }
        Optional<String> obstacle = failoverObstacle();
        if (obstacle.isPresent()) {
            return Loss.withoutSuccessor(part, true, obstacle.get());
        }
        return nodes.size() < 2 && whenShort == ClusterSpec.WhenShort.BLOCK
                ? new Loss(
                        part,
                        true,
                        "writes wait, because only one node is left; add a node outside that %s, or set whenShort: degrade"
                                .formatted(kind))
                : new Loss(part, false, "a standby outside that %s takes over".formatted(kind));
    }

    /** Returns why a lost primary would not be replaced, and the remedy; empty if it would be. */
    public Optional<String> failoverObstacle() {
        Optional<QuorumRule> unmet =
                topology.rules().stream().filter(rule -> !rule.enoughRevoked(nodes)).findFirst();
        List<String> lacking = new ArrayList<>(lackingServices());
        List<String> remedies = new ArrayList<>();
        unmet.ifPresent(rule -> {
            lacking.addFirst(
                    "%d of the %d standbys that a failover needs"
                            .formatted(votersLeft(rule), rule.revocationsNeeded()));
            remedies.add(standbyRemedy(rule));
        });
        if (!lackingServices().isEmpty()) {
            remedies.add(serviceRemedy());
        }
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(shortage(lacking) + "; " + String.join(", and ", remedies));
    }

    private Loss withPrimary(String part, ClusterSpec.WhenShort whenShort) {
        boolean decides = lackingServices().isEmpty();
        if (topology.rules().stream().allMatch(rule -> rule.acknowledgedBy(nodes))) {
            return decides
                    ? new Loss(part, false, "writes continue")
                    : new Loss(
                            part,
                            true,
                            "writes continue, but automatic failover is no longer possible: %s; %s"
                                    .formatted(shortage(lackingServices()), serviceRemedy()));
        }
        if (decides && whenShort == ClusterSpec.WhenShort.DEGRADE) {
            return new Loss(
                    part,
                    true,
                    "writes wait for durability.shrinkAfter, and then continue with fewer synchronous standbys");
        }
        return new Loss(
                part,
                true,
                "writes wait until it is back: %s; add a standby outside that %s"
                        .formatted(
                                shortage(
                                        List.of(
                                                "%d of the %d standbys that a commit needs"
                                                        .formatted(
                                                                votersLeft(topology.rule()),
                                                                topology.rule().n()))),
                                kind));
    }

    private List<String> lackingServices() {
        return Stream.of(
                        monitors.isMajority()
                                ? ""
                                : "%d of %d health-monitors"
                                        .formatted(monitors.left(), monitors.all()),
                        etcdMembers.isMajority()
                                ? ""
                                : "%d of %d etcd members"
                                        .formatted(etcdMembers.left(), etcdMembers.all()),
                        coordinators > 0 ? "" : "no failover-coordinator")
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** A higher n lets a failover do with fewer voters, down to a majority (I3). */
    private String standbyRemedy(QuorumRule rule) {
        return IntStream.rangeClosed(rule.n() + 1, rule.voters().size())
                .filter(n ->
                        new QuorumRule(rule.epoch(), rule.primary(), rule.voters(), n)
                                .enoughRevoked(nodes))
                .mapToObj(n -> "set durability.synchronousStandbys to " + n)
                .findFirst()
                .orElse("place a majority of the standbys outside that " + kind);
    }

    private String serviceRemedy() {
        return "spread etcd and pgbaton's services over three %ss".formatted(kind);
    }

    private String shortage(List<String> lacking) {
        return "the other %ss have %s".formatted(kind, String.join(", ", lacking));
    }

    private long votersLeft(QuorumRule rule) {
        return rule.voters().stream().filter(nodes::contains).count();
    }
}

package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.domain.FailureForecast.Loss;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.readiness.Survivors;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts the effect of losing each region, if the nodes are in several. Has no side effects.
 *
 * @param following the standbys that stream from the primary
 * @param vantages the vantages that report on the primary
 */
record RegionForecast(
        ClusterSpec spec,
        Topology topology,
        ComponentStatus components,
        Set<String> following,
        Set<String> vantages) {

    /** A running component, and its region if that is known. */
    private record Located(String host, Optional<String> region) {}

    /**
     * Returns the effect of losing each region.
     *
     * @param primaryReplaced whether the loss of the primary alone would be failed over; if not,
     *     its region is omitted
     */
    List<Loss> losses(boolean primaryReplaced) {
        List<String> ofNodes =
                spec.nodes().stream().map(ClusterSpec.Node::region).distinct().toList();
        if (ofNodes.size() < 2 || spec.engine() != ClusterSpec.Engine.STREAMING) {
            return List.of();
        }
        return Stream.concat(ofNodes.stream(), spec.regions().byHost().values().stream().sorted())
                .distinct()
                .filter(region -> primaryReplaced || !isPrimarys(region))
                .map(this::loss)
                .toList();
    }

    /** The result is known only if it does not depend on where the unlisted hosts are. */
    private Loss loss(String region) {
        String part = "the region " + region;
        if (isPrimarys(region) && spec.failover().region() == ClusterSpec.Region.SAME) {
            return Loss.withoutSuccessor(part, true, "failover.region is set to same");
        }
        Loss best = survivors(region, true).effect(part, spec.durability().whenShort());
        Loss worst = survivors(region, false).effect(part, spec.durability().whenShort());
        if (components.etcdVoters() == 0 || components.coordinators() == 0) {
            return new Loss(
                    part,
                    true,
                    "the result is unknown, because the services have not been checked yet");
        }
        if (best.equals(worst) || best.noSuccessor()) {
            return best;
        }
        String unlisted =
                "the region of %s is not known; list these hosts in spec.regions"
                        .formatted(unlistedHosts());
        return new Loss(
                part,
                true,
                (best.harm() ? best.then() + "; also, " : "the result is unknown, because ")
                        + unlisted);
    }

    private boolean isPrimarys(String region) {
        return spec.node(topology.primary())
                .filter(node -> node.region().equals(region))
                .isPresent();
    }

    private Survivors survivors(String region, boolean unlistedSurvive) {
        Predicate<Located> survives =
                one -> one.region().map(own -> !own.equals(region)).orElse(unlistedSurvive);
        return new Survivors(
                "region",
                topology,
                spec.nodes().stream()
                        .filter(node -> node.promotable() && !node.region().equals(region))
                        .map(ClusterSpec.Node::name)
                        .filter(node -> node.equals(topology.primary()) || following.contains(node))
                        .collect(Collectors.toSet()),
                new Survivors.Count(
                        (int) monitors().filter(survives).count(),
                        spec.failover().vantages().size()),
                new Survivors.Count(
                        (int) etcdMembers().filter(survives).count(), components.etcdVoters()),
                (int) coordinators().filter(survives).count());
    }

    private String unlistedHosts() {
        return Stream.of(monitors(), etcdMembers(), coordinators())
                .flatMap(all -> all)
                .filter(one -> one.region().isEmpty())
                .map(Located::host)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private Stream<Located> monitors() {
        return vantages.stream()
                .map(vantage ->
                        locate(components.monitors().getOrDefault(vantage, vantage), vantage));
    }

    private Stream<Located> etcdMembers() {
        return components.addresses().etcdVoters().stream().map(address -> locate(address, ""));
    }

    private Stream<Located> coordinators() {
        return components.addresses().coordinators().stream()
                .map(instance -> locate(instance.address(), instance.name()));
    }

    private Located locate(String address, String name) {
        String host =
                address.replaceFirst("^\\w+://", "")
                        .replaceFirst(":\\d+/?$", "")
                        .replaceAll("[\\[\\]]", "");
        return new Located(host, spec.regions().of(spec.nodes(), host, name));
    }
}

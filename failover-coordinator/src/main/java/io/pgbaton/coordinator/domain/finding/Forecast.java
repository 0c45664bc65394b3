package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.coordinator.domain.ReplayWait;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReplicationLogins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Predicts what would happen if one more component failed, while the primary is healthy. The
 * primary's successor is determined by the same logic as in a failover, applied to simulated
 * evidence. Has no side effects.
 *
 * @param following the standbys that stream from the primary
 */
public record Forecast(
        ClusterSpec spec,
        Topology topology,
        Evidence evidence,
        ComponentStatus components,
        Set<String> following) {

    private static final String NOT_REPLACED = "automatic failover is no longer possible";

    /** The predicted result of a failover: which node would become the primary. */
    public sealed interface Succession {

        /** One of the listed nodes would be promoted. */
        record Of(Collection<String> nodes) implements Succession {}

        /**
         * A standby would be promoted, but it may be one of the listed nodes, which are not ready
         * to serve clients.
         */
        record AtRisk(Collection<String> notReady) implements Succession {}

        /**
         * One of the listed nodes would be promoted, provided that the standbys can log in to it,
         * which could not be tested.
         */
        record Untested(Collection<String> nodes, String why) implements Succession {}

        /** One of the listed nodes would be promoted, but no readiness check has run yet. */
        record Unchecked(Collection<String> nodes) implements Succession {}

        /**
         * No node would be promoted without an operator's action.
         *
         * @param intended whether that is intended, by the cluster file or by a hold
         */
        record NoSuccessor(String why, boolean intended) implements Succession {}
    }

    /**
     * Returns a predicted succession, corrected by the readiness checks. A failover promotes the
     * standby with the most WAL whether or not it is ready, so a single candidate that is not ready
     * puts the failover at risk.
     */
    public static Succession adjustForReadiness(
            Succession succession, Readiness readiness, ReplicationLogins logins) {
        if (!(succession instanceof Succession.Of(Collection<String> nodes))) {
            return succession;
        }
        List<String> notReady =
                nodes.stream()
                        .filter(node -> readiness.promotionBlockers(node).isPresent())
                        .toList();
        if (!notReady.isEmpty()) {
            return new Succession.AtRisk(notReady);
        }
        return logins.untestedReason(nodes)
                .<Succession>map(why -> new Succession.Untested(nodes, why))
                .orElse(succession);
    }

    /**
     * Returns the predicted effect of each component's failure.
     *
     * @param successions returns the nodes that could replace the primary, given some evidence
     */
    public FailureForecast predict(Function<Evidence, Succession> successions) {
        List<FailureForecast.Loss> losses = new ArrayList<>();
        losses.add(
                primary(
                        successions.apply(
                                SimulatedPrimaryFailure.of(topology.primary(), evidence))));
        boolean replaced = !losses.getFirst().noSuccessor();
        losses.addAll(
                mergeByEffect(
                        new RegionForecast(
                                        spec, topology, components, following, reportingVantages())
                                .losses(replaced)));
        losses.addAll(mergeByEffect(others()));
        return new FailureForecast(topology.epoch(), losses);
    }

    /**
     * Returns a finding if no standby would replace the primary although automatic failover is
     * intended. Used only if no other finding explains the cause.
     */
    public static Optional<Finding> noSuccessorFinding(FailureForecast forecast) {
        return forecast.losses().stream()
                .findFirst()
                .filter(loss -> loss.harm() && loss.noSuccessor())
                .map(loss ->
                        Finding.critical(
                                Finding.Kind.NO_SUCCESSOR,
                                loss.part(),
                                "if %s is lost, %s".formatted(loss.part(), loss.then())));
    }

    private FailureForecast.Loss primary(Succession next) {
        String primary = topology.primary();
        return switch (next) {
            case Succession.Of some -> takeover(some.nodes(), "");
            case Succession.Unchecked open ->
                    takeover(
                            open.nodes(),
                            ", provided that it passes the readiness checks, which have not run yet");
            case Succession.AtRisk risk ->
                    new FailureForecast.Loss(
                            primary,
                            true,
                            "the failover may hang or leave clients without service, because %s %s not ready to be promoted (see the alert not-ready)"
                                    .formatted(
                                            String.join(" and ", risk.notReady()),
                                            risk.notReady().size() == 1 ? "is" : "are"));
            case Succession.Untested open ->
                    takeover(
                            open.nodes(),
                            ", provided that the replication role can log in there; that is untested, because "
                                    + open.why());
            case Succession.NoSuccessor none ->
                    FailureForecast.Loss.withoutSuccessor(primary, !none.intended(), none.why());
        };
    }

    /**
     * A cluster of two nodes has no second standby by design, so the wait counts as no harm there.
     */
    private FailureForecast.Loss takeover(Collection<String> nodes, String condition) {
        List<String> promotable =
                spec.nodes().stream()
                        .filter(ClusterSpec.Node::promotable)
                        .map(ClusterSpec.Node::name)
                        .toList();
        long standbys =
                promotable.stream()
                        .filter(node ->
                                evidence.state(node).filter(NodeState::inRecovery).isPresent())
                        .count();
        boolean waits =
                spec.engine() == ClusterSpec.Engine.STREAMING
                        && spec.durability().whenShort() == ClusterSpec.WhenShort.BLOCK
                        && standbys < 2;
        String takes = String.join(" or ", nodes) + " takes over";
        return new FailureForecast.Loss(
                topology.primary(),
                waits && promotable.size() > 2,
                waits ? withoutVoter(takes) : takes + replayWait() + condition);
    }

    private String withoutVoter(String takes) {
        Duration wait = spec.failover().waitForPrimary();
        return (wait.isZero()
                        ? ""
                        : "writes wait until it is back; after " + Quantity.format(wait) + ", ")
                + takes
                + ", but writes then wait until another node is back as its standby";
    }

    private String replayWait() {
        return ReplayWait.of(topology.rules(), evidence)
                .filter(_ -> spec.engine() == ClusterSpec.Engine.STREAMING)
                .map(wait -> " with a delay: " + wait.describe())
                .orElse("");
    }

    private List<FailureForecast.Loss> others() {
        List<FailureForecast.Loss> losses = new ArrayList<>();
        following.forEach(standby -> losses.add(standby(standby)));
        Set<String> reporting = reportingVantages();
        boolean last = reporting.size() == spec.failover().majority();
        reporting.forEach(
                vantage -> losses.add(loss("the health-monitor of vantage " + vantage, last)));
        int members = components.etcdVoters();
        int left = members - components.storeMissing().size();
        if (members > 0) {
            losses.add(
                    loss(members == 1 ? "etcd" : "one more etcd member", left == members / 2 + 1));
        }
        if (components.coordinators() > 0) {
            losses.add(loss("a failover-coordinator", components.coordinators() == 1));
        }
        return losses;
    }

    private static FailureForecast.Loss loss(String part, boolean last) {
        return new FailureForecast.Loss(
                part, last, last ? NOT_REPLACED : "clients are not affected");
    }

    private FailureForecast.Loss standby(String standby) {
        QuorumRule rule = topology.rule();
        Set<String> left = new TreeSet<>(following);
        boolean enough = rule.acknowledgedBy(left);
        left.remove(standby);
        if (!rule.synchronous() || !enough || rule.acknowledgedBy(left)) {
            return new FailureForecast.Loss(standby, false, "writes continue");
        }
        boolean degrades = spec.durability().whenShort() == ClusterSpec.WhenShort.DEGRADE;
        return new FailureForecast.Loss(
                standby,
                true,
                degrades
                        ? "writes wait for %d s, and then continue with fewer synchronous standbys"
                                .formatted(spec.durability().shrinkAfter().toSeconds())
                        : "writes wait until it is back");
    }

    private Set<String> reportingVantages() {
        Set<String> reporting = new TreeSet<>();
        evidence.of(topology.primary())
                .forEach((vantage, observation) -> {
                    if (observation.fresh() && spec.failover().vantages().contains(vantage)) {
                        reporting.add(vantage);
                    }
                });
        return reporting;
    }

    /** Merges the failures that have the same effect into one entry. */
    private static List<FailureForecast.Loss> mergeByEffect(List<FailureForecast.Loss> losses) {
        Map<FailureForecast.Loss, List<String>> parts = new LinkedHashMap<>();
        losses.forEach(loss ->
                parts.computeIfAbsent(
                                new FailureForecast.Loss(
                                        "", loss.harm(), loss.then(), loss.noSuccessor()),
                                same -> new ArrayList<>())
                        .add(loss.part()));
        return parts.entrySet().stream()
                .map(same ->
                        new FailureForecast.Loss(
                                String.join(" or ", same.getValue()),
                                same.getKey().harm(),
                                same.getKey().then(),
                                same.getKey().noSuccessor()))
                .toList();
    }
}

package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.FailoverSlots;
import io.pgbaton.operations.readiness.Readiness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pre-flight checks of a planned switchover. They run before any change, so a failed check does
 * not affect clients. Has no side effects.
 *
 * @param rules every quorum rule that must be satisfied ({@link Quorum#rules})
 * @param hold the active hold, or null
 * @param pools the monitors' recent observations of each pool, by name
 * @param readiness the results of the nodes' readiness checks
 * @param because for a switchover by policy, the verdict that the primary must have; null for a
 *     switchover from a healthy primary
 */
public record Preflight(
        ClusterSpec spec,
        Topology topology,
        List<QuorumRule> rules,
        Evidence evidence,
        Judgement judgement,
        @Nullable Hold hold,
        Map<String, PoolReachability> pools,
        Readiness readiness,
        @Nullable String because) {

    public Preflight {
        rules = List.copyOf(rules);
        pools = Map.copyOf(pools);
    }

    /**
     * Runs the checks and returns the report.
     *
     * @param wanted the requested node, or null to choose the best eligible one
     */
    public SwitchoverReport report(@Nullable String wanted) {
        SortedMap<String, String> against = new TreeMap<>();
        List<String> able = new ArrayList<>();
        for (String node : wanted == null ? others() : List.of(wanted)) {
            objection(node).ifPresentOrElse(o -> against.put(node, o), () -> able.add(node));
        }
        @Nullable String to =
                able.stream()
                        .min(
                                Comparator.comparingInt((String node) ->
                                                missingSlots(
                                                                spec,
                                                                evidence,
                                                                topology.primary(),
                                                                node)
                                                        .size())
                                        .thenComparing(
                                                CandidateChoice.preference(
                                                        spec, topology.primary())))
                        .orElse(null);
        List<SwitchoverReport.Check> checks = new ArrayList<>();
        checks.add(held());
        checks.add(primary());
        checks.add(candidate(to, against));
        checks.add(rule());
        checks.add(checkVoters());
        String stuck = readiness.unmodifiableNodes().get(topology.primary());
        if (stuck != null && because == null) {
            checks.add(failed("settings", topology.primary() + ": " + stuck));
        }
        if (!readiness.messages().isEmpty()) {
            // For information only: the findings that block the switchover have failed a check
            // above.
            checks.add(passed("to fix", String.join("; ", readiness.messages())));
        }
        @Nullable String unknown = to == null ? null : readiness.unknown().get(to);
        if (unknown != null) {
            checks.add(
                    passed(
                            SwitchoverReport.UNKNOWN,
                            "%s: %s; if no standby can replicate from it, %s"
                                    .formatted(
                                            to, unknown, describeNoFollower(String.valueOf(to)))));
        }
        readiness.unchecked().stream()
                .filter(open -> open.node().equals(to))
                .forEach(open ->
                        checks.add(passed(SwitchoverReport.UNKNOWN, to + ": " + open.text())));
        spec.pools().forEach(pool -> checks.add(PoolReachability.check(pool, pools)));
        Sites sites = spec.sites();
        if (sites != null) {
            checks.add(
                    passed(
                            "site " + sites.other(),
                            "is not waited for: statements through its pools, if it has any, will fail briefly"));
        }
        return new SwitchoverReport(topology.primary(), to, checks);
    }

    /**
     * Returns whether the failed checks of a report may pass without anyone's help, as they do
     * after a missed probe, a lagging standby or a rule change.
     *
     * @param wanted the requested node, or null for any
     */
    public boolean mayPassSoon(SwitchoverReport report, @Nullable String wanted) {
        return report.failedChecks().stream()
                .allMatch(check ->
                        switch (check.name()) {
                            case "hold", "settings" -> false;
                            case "primary" -> !judgement.verdict().servesClients();
                            case "candidate" ->
                                    (wanted == null ? others() : List.of(wanted))
                                            .stream().anyMatch(this::mayCatchUp);
                            default -> true;
                        });
    }

    /**
     * Returns the failover slots that a switchover to the standby would lose, if they are enabled.
     */
    public static List<String> missingSlots(
            ClusterSpec spec, Evidence evidence, String primary, String standby) {
        return evidence.state(primary)
                .filter(_ -> FailoverSlots.areEnabled(spec))
                .flatMap(source ->
                        evidence.state(standby).map(copy -> FailoverSlots.missingOn(copy, source)))
                .orElse(List.of());
    }

    private boolean mayCatchUp(String node) {
        return Eligibility.fromClusterFile(spec, topology.primary(), Mandate.PLANNED, node)
                        .requireNotPrimary(topology.primary())
                        .requireReady(readiness)
                        .objection()
                        .isEmpty()
                && evidence.state(node)
                        .filter(state -> state.replayPaused() || !state.inRecovery())
                        .isEmpty();
    }

    /**
     * Describes what happens if no standby can follow the new primary. The old primary is
     * reinstated if its quorum rule can be satisfied without the new one.
     */
    private String describeNoFollower(String to) {
        List<String> left =
                topology.rule().voters().stream().filter(voter -> !voter.equals(to)).toList();
        return topology.rule().acknowledgedBy(left)
                ? "%s is reinstated as the primary after about %d s"
                        .formatted(topology.primary(), NextStep.UNFOLLOWED.toSeconds())
                : "writes wait until that is corrected";
    }

    private List<String> others() {
        return spec.nodes().stream()
                .map(ClusterSpec.Node::name)
                .filter(name -> !name.equals(topology.primary()))
                .toList();
    }

    private SwitchoverReport.Check held() {
        if (hold != null && hold.kind() == Hold.Kind.AFTER_FAILOVER) {
            return passed(
                    "hold",
                    "only the hold after the last failover, which does not block a switchover");
        }
        return hold == null
                ? passed("hold", "none")
                : failed("hold", hold.describe() + "; run pgbaton release to end the hold");
    }

    private SwitchoverReport.Check primary() {
        String label = judgement.verdict().label();
        boolean fit =
                because == null
                        ? judgement.verdict() instanceof Verdict.Healthy
                                || judgement.verdict() instanceof Verdict.NoLogins
                        : because.equals(label);
        String detail = topology.primary() + " is " + label + ": " + judgement.reason();
        return new SwitchoverReport.Check("primary", fit, detail);
    }

    private SwitchoverReport.Check candidate(
            @Nullable String to, SortedMap<String, String> against) {
        if (to == null) {
            return failed(
                    "candidate",
                    against.entrySet().stream()
                            .map(e -> e.getKey() + " " + e.getValue())
                            .collect(Collectors.joining("; ")));
        }
        NodeState state = evidence.state(to).orElseThrow();
        return passed(
                "candidate",
                "%s is streaming, %d bytes behind, %d bytes to replay"
                        .formatted(
                                to,
                                evidence.lag(topology.primary(), to).orElse(0L),
                                Eligibility.backlog(state)));
    }

    private SwitchoverReport.Check rule() {
        if (topology.ruleWasEdited()) {
            return failed("rule", "was changed outside pgbaton, and is not confirmed again yet");
        }
        return topology.pending() == null
                ? passed("rule", topology.rule().standbyNames().value())
                : failed("rule", "is being changed to " + topology.pending().standbyNames());
    }

    /**
     * Checks that enough voters can be revoked. A node whose settings cannot be changed cannot be
     * revoked, and does not count.
     */
    private SwitchoverReport.Check checkVoters() {
        SortedMap<String, String> stuck = readiness.unmodifiableNodes();
        return DryCheck.check(spec, rules, evidence.without(stuck.keySet()), topology.primary())
                .map(refused -> {
                    SortedMap<String, String> against = new TreeMap<>(refused.nodes());
                    stuck.forEach(against::replace);
                    return failed("voters", refused.veto().text() + " " + against);
                })
                .orElseGet(this::checkVotersReplay);
    }

    /** Checks that enough voters could be drained while clients are paused. */
    private SwitchoverReport.Check checkVotersReplay() {
        SortedMap<String, String> lagging = new TreeMap<>();
        for (String voter : topology.voters()) {
            Eligibility.ignoringDeclaration(voter)
                    .requireShortReplay(evidence)
                    .objection()
                    .ifPresent(why -> lagging.put(voter, why));
        }
        return DryCheck.check(spec, rules, evidence.without(lagging.keySet()), topology.primary())
                        .isEmpty()
                ? passed("voters", "enough are reachable")
                : failed(
                        "voters",
                        lagging.entrySet().stream()
                                .map(voter -> voter.getKey() + " " + voter.getValue())
                                .collect(
                                        Collectors.joining(
                                                "; ",
                                                "",
                                                "; clients would have to wait for that replay")));
    }

    private Optional<String> objection(String node) {
        return Eligibility.fromClusterFile(spec, topology.primary(), Mandate.PLANNED, node)
                .requireNotPrimary(topology.primary())
                .requireVoter(List.of(topology.rule()))
                .requireSeenAsStandby(evidence)
                .requireCaughtUp(spec, topology, evidence)
                .requireReady(readiness)
                .requireAnotherVoter(spec, rules)
                .objection();
    }

    private static SwitchoverReport.Check passed(String name, String detail) {
        return new SwitchoverReport.Check(name, true, detail);
    }

    private static SwitchoverReport.Check failed(String name, String detail) {
        return new SwitchoverReport.Check(name, false, detail);
    }
}

package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.LastAnswer;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.SignsOfLife;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.NodeState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The pre-flight checks of a forced failover: what it would do, what data it may lose, and which
 * conditions cannot be overridden (docs/design/decisions/0041). Has no side effects.
 *
 * @param rules every quorum rule that must be satisfied ({@link Quorum#rules})
 * @param hold the active hold, or null
 * @param open the open journal, or null
 * @param last the state that each node reported in its last answer
 */
public record ForcePreflight(
        ClusterSpec spec,
        Topology topology,
        Collection<QuorumRule> rules,
        Evidence evidence,
        Judgement judgement,
        @Nullable Hold hold,
        @Nullable Journal open,
        Map<String, LastAnswer> last) {

    /** Runs the checks for this request, and returns the report. */
    public FailoverReport report(ForcedFailoverRequest request) {
        SortedMap<String, NodeState> standbys = standbys();
        List<String> missing = missingVoters(standbys.keySet());
        Candidates candidates = candidates(standbys, missing.isEmpty());
        @Nullable String to = candidates.best(request.to());
        List<Check> checks = new ArrayList<>();
        checks.add(primary());
        checks.add(checkHold());
        checks.add(journal());
        checks.add(candidate(candidates, request.to(), to));
        checks.add(voters(missing));
        checks.addAll(downChecks(request));
        if (!request.dryRun()) {
            checks.add(accepted(missing, request));
        }
        Losses losses = new Losses(spec, evidence, last);
        boolean lossless = missing.isEmpty() && rules.stream().allMatch(QuorumRule::synchronous);
        return new FailoverReport(
                topology.primary(),
                to,
                checks,
                losses.lines(possiblePrimaries(), missing, rules, to),
                missing,
                lossless ? Long.valueOf(0) : losses.bytesSeenPastCandidate(to),
                lossless ? 0L : null);
    }

    /**
     * Returns the nodes that could be accepting writes: the primary, and the candidate of the open
     * journal.
     */
    private SortedSet<String> possiblePrimaries() {
        SortedSet<String> nodes = new TreeSet<>(Set.of(topology.primary()));
        if (open != null && open.candidate() != null) {
            nodes.add(open.candidate().node());
        }
        return nodes;
    }

    private SortedMap<String, NodeState> standbys() {
        SortedMap<String, NodeState> standbys = new TreeMap<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            if (!possiblePrimaries().contains(node.name())) {
                evidence.state(node.name())
                        .filter(NodeState::inRecovery)
                        .ifPresent(state -> standbys.put(node.name(), state));
            }
        }
        return standbys;
    }

    /**
     * Returns the unreachable voters of each quorum rule for which the reachable ones do not
     * satisfy I3.
     */
    private List<String> missingVoters(Set<String> reachable) {
        SortedSet<String> missing = new TreeSet<>();
        for (QuorumRule rule : rules) {
            if (!rule.enoughRevoked(reachable)) {
                missing.addAll(rule.voters());
            }
        }
        missing.removeAll(reachable);
        return List.copyOf(missing);
    }

    private Candidates candidates(SortedMap<String, NodeState> standbys, boolean votersOnly) {
        SortedMap<String, NodeState> responding = new TreeMap<>(standbys);
        if (votersOnly) {
            responding
                    .keySet()
                    .removeIf(node -> rules.stream().noneMatch(r -> r.voters().contains(node)));
        }
        return new Candidates(spec, topology, responding, node -> eligibility(node, votersOnly));
    }

    private Eligibility eligibility(String node, boolean votersOnly) {
        Journal.Candidate chosen = open == null ? null : open.candidate();
        Eligibility eligibility =
                Eligibility.fromClusterFile(spec, topology.primary(), Mandate.PLANNED, node)
                        .requireNotPrimary(topology.primary())
                        .requireNotAbandoned(chosen == null ? null : chosen.node())
                        .requireSeenAsStandby(evidence);
        return votersOnly ? eligibility.requireVoter(rules) : eligibility;
    }

    private Check primary() {
        String detail =
                topology.primary()
                        + " is "
                        + judgement.verdict().label()
                        + ": "
                        + judgement.reason();
        boolean healthy = judgement.verdict() instanceof Verdict.Healthy;
        return new Check(
                "primary",
                !healthy,
                healthy && open == null ? detail + "; use pgbaton switchover" : detail);
    }

    /**
     * Checks the hold. An operator's hold must be released first; pgbaton's own holds block only
     * automatic failovers.
     */
    private Check checkHold() {
        if (hold == null) {
            return new Check("hold", true, "none");
        }
        boolean persons = hold.kind() == Hold.Kind.OPERATOR;
        return new Check(
                "hold",
                !persons,
                hold.describe() + (persons ? "; run pgbaton release to end the hold" : ""));
    }

    private Check journal() {
        if (open == null) {
            return new Check("journal", true, "no failover or switchover is in progress");
        }
        String epoch = "epoch " + open.epoch() + " is in phase " + open.phase();
        return switch (open.phase()) {
            case PREPARING ->
                    new Check("journal", false, epoch + ", which ends automatically; try again");
            case REVOKING -> new Check("journal", true, epoch + " and continues");
            default -> new Check("journal", true, epoch + " and will be abandoned for a new one");
        };
    }

    private Check voters(List<String> missing) {
        return new Check(
                "voters",
                true,
                missing.isEmpty()
                        ? "enough are reachable: no acknowledged commit will be lost"
                        : "proceeding without "
                                + String.join(", ", missing)
                                + ", which may have the only copy of acknowledged commits");
    }

    /**
     * Returns the checks of the report that verify that the nodes which could still accept writes
     * are down.
     */
    public List<Check> downChecks(ForcedFailoverRequest request) {
        boolean votersMissing = !missingVoters(standbys().keySet()).isEmpty();
        return possiblePrimaries().stream()
                .filter(node -> votersMissing || !node.equals(topology.primary()))
                .map(node -> down(node, request))
                .toList();
    }

    private Check down(String node, ForcedFailoverRequest request) {
        SignsOfLife signs = new SignsOfLife(spec, topology, evidence);
        String name = "down " + node;
        if (evidence.state(node).filter(NodeState::inRecovery).isPresent()) {
            return new Check(name, true, "is a standby");
        }
        Optional<String> signOfLife = signs.of(node);
        if (signOfLife.isPresent()) {
            return new Check(
                    name,
                    false,
                    signOfLife.get()
                            + ", so it could keep committing with the missing voters; stop it first");
        }
        if (signs.provenDown(node)) {
            return new Check(name, true, "refuses connections from a majority of vantages");
        }
        return new Check(
                name,
                request.fenced(),
                request.fenced()
                        ? "does not respond, and is powered off or isolated according to "
                                + request.author()
                        : "does not respond, but may still be running; make sure that it is powered off or"
                                + " isolated from clients and standbys, then add --fenced");
    }

    private static Check accepted(List<String> missing, ForcedFailoverRequest request) {
        List<String> more = new ArrayList<>(missing);
        more.removeAll(request.without());
        return new Check(
                "accepted",
                more.isEmpty(),
                more.isEmpty()
                        ? "by " + request.author()
                        : String.join(", ", more)
                                + " became unreachable after the report was shown");
    }

    private Check candidate(Candidates candidates, @Nullable String wanted, @Nullable String to) {
        if (to != null) {
            return new Check("candidate", true, to + " has WAL up to " + candidates.walEndText(to));
        }
        Collection<String> asked =
                wanted == null ? candidates.responding().keySet() : List.of(wanted);
        List<String> against = new ArrayList<>();
        asked.forEach(
                node -> candidates.objection(node).ifPresent(o -> against.add(node + " " + o)));
        return new Check(
                "candidate",
                false,
                against.isEmpty() ? "no standby is reachable" : String.join("; ", against));
    }
}

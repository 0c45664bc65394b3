package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.operations.patroni.PatroniState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The pre-flight checks for a switchover by Patroni. They find blockers before any client is
 * paused, and have no side effects.
 *
 * @param hold the active hold, or null if there is none
 * @param pools the health-monitors' recent observations of each pool, by pool name
 */
public record PatroniPreflight(
        ClusterSpec spec,
        String primary,
        PatroniState patroni,
        Evidence evidence,
        Judgement judgement,
        @Nullable Hold hold,
        Map<String, PoolReachability> pools) {

    private static final Set<String> PERMANENT_CHECKS = Set.of("hold", "patroni");

    /**
     * Runs the checks and returns their report.
     *
     * @param wanted the requested candidate, or null to choose the eligible member with the least
     *     lag
     */
    public SwitchoverReport report(@Nullable String wanted) {
        SortedMap<String, String> against = new TreeMap<>();
        List<String> able = new ArrayList<>();
        for (String member : wanted == null ? others() : List.of(wanted)) {
            objection(member)
                    .ifPresentOrElse(why -> against.put(member, why), () -> able.add(member));
        }
        Optional<String> to =
                able.stream()
                        .min(
                                Comparator.comparingLong((String member) -> lag(member).orElse(0L))
                                        .thenComparing(Comparator.naturalOrder()));
        List<Check> checks = new ArrayList<>();
        checks.add(
                hold == null
                        ? new Check("hold", true, "none")
                        : new Check("hold", false, hold.describe() + "; run pgbaton release"));
        checks.add(leader());
        checks.add(checkPatroniIdle());
        checks.add(
                new Check(
                        "candidate",
                        to.isPresent(),
                        to.map(member -> member + " is streaming")
                                .orElseGet(() -> describeBlockers(against))));
        spec.pools().forEach(pool -> checks.add(PoolReachability.check(pool, pools)));
        return new SwitchoverReport(primary, to.orElse(null), checks);
    }

    /**
     * Returns whether a report has failed checks, all of which may pass without anyone's help.
     *
     * @param wanted the requested member, or null for any
     */
    boolean mayPassSoon(SwitchoverReport report, @Nullable String wanted) {
        return !report.failedChecks().isEmpty()
                && report.failedChecks().stream()
                        .map(Check::name)
                        .noneMatch(PERMANENT_CHECKS::contains)
                && (wanted == null || others().contains(wanted));
    }

    private List<String> others() {
        return patroni.members().keySet().stream().filter(name -> !name.equals(primary)).toList();
    }

    private static String describeBlockers(Map<String, String> against) {
        List<String> lines = new ArrayList<>();
        against.forEach((member, why) -> lines.add(member + " " + why));
        return lines.isEmpty() ? "there is no other member" : String.join("; ", lines);
    }

    private Check leader() {
        if (!primary.equals(patroni.leader())) {
            return new Check("leader", false, primary + " is not Patroni's current leader");
        }
        boolean healthy = judgement.verdict() instanceof Verdict.Healthy;
        return new Check(
                "leader",
                healthy,
                "%s is %s: %s".formatted(primary, judgement.verdict().label(), judgement.reason()));
    }

    private Check checkPatroniIdle() {
        if (patroni.paused()) {
            return new Check("patroni", false, "Patroni is paused; run patronictl resume");
        }
        return patroni.move() == null
                ? new Check("patroni", true, "Patroni is not paused, and has no pending switchover")
                : new Check(
                        "patroni",
                        false,
                        "Patroni already has a pending switchover; see patronictl list");
    }

    private Optional<String> objection(String member) {
        return PatroniSuccession.eligibility(patroni, member, primary)
                .requireLowLag(evidence, primary)
                .objection();
    }

    /**
     * Returns a member's replication lag according to the primary's walsenders, which Patroni names
     * after its members.
     */
    private Optional<Long> lag(String member) {
        return evidence.lag(primary, member);
    }
}

package io.pgbaton.lab.chaos;

import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.lab.chaos.history.Violation;
import io.pgbaton.lab.chaos.history.Violation.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks that the reasons in a round's failover refusals were true. Only nodes affected by a fault
 * may be reported as unreachable. A reason that requires an operator's action (a hold, a
 * switchover, another failover mode) is always false in a chaos run. A pure function.
 */
final class RefusalCheck {
    /** The refusal reasons that concern nodes. All others would require an operator's action. */
    private static final Set<String> NODE_REASONS =
            Set.of(
                    "too-few-reachable",
                    "too-few-revoked",
                    "no-candidate",
                    "candidate-lost",
                    "promotion-slow",
                    "waiting-for-primary",
                    "waiting-for-replay");

    private static final Pattern UNREACHABLE =
            Pattern.compile(
                    "unreachable|connection refused|did not answer", Pattern.CASE_INSENSITIVE);

    private RefusalCheck() {}

    /**
     * Returns a violation for each false reason.
     *
     * @param refusals the refusals during a round
     * @param broken the nodes that the round's faults made unavailable to some other host
     */
    static List<Violation> check(Collection<Refusal> refusals, Set<String> broken) {
        List<Violation> found = new ArrayList<>();
        for (Refusal refusal : refusals) {
            if (!NODE_REASONS.contains(refusal.veto())) {
                found.add(violation(refusal, "nothing in this run justifies that reason"));
            } else if (broken.isEmpty()) {
                found.add(violation(refusal, "no fault affected a node"));
            }
            refusal.nodes()
                    .forEach((node, reason) -> {
                        if (UNREACHABLE.matcher(reason).find() && !broken.contains(node)) {
                            found.add(violation(refusal, "no fault affected " + node));
                        }
                    });
        }
        return found;
    }

    private static Violation violation(Refusal refusal, String but) {
        return new Violation(
                Kind.UNTRUE_REFUSAL,
                "%s: %s %s; %s".formatted(refusal.veto(), refusal.reason(), refusal.nodes(), but));
    }
}

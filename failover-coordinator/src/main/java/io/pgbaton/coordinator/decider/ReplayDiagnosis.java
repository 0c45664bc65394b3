package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.coordinator.domain.ReplayWait;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.Outcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names replay lag as the cause when a recovery is waiting for it. Has no side effects. */
final class ReplayDiagnosis {

    private ReplayDiagnosis() {}

    /**
     * Returns the outcome, with the standby and its remaining WAL if too few voters were revoked
     * only because of those.
     */
    static Outcome explain(Outcome outcome, List<QuorumRule> rules, Evidence evidence) {
        if (!(outcome instanceof Outcome.Open open) || open.veto() != Veto.TOO_FEW_REVOKED) {
            return outcome;
        }
        ReplayWait wait = ReplayWait.of(rules, evidence).orElse(null);
        if (wait == null
                || !open.nodes().containsKey(wait.node())
                || evidence.hasTooLowLimit(wait.node())) {
            return outcome;
        }
        // The old primary stays listed, because node prepare lets it start only then.
        Map<String, String> nodes = new TreeMap<>(open.nodes());
        nodes.put(wait.node(), wait.reason());
        return new Outcome.Open(
                Veto.WAITING_FOR_REPLAY,
                wait.describe() + "; the failover then continues by itself",
                nodes);
    }
}

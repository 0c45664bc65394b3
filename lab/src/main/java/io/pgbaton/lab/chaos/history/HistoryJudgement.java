package io.pgbaton.lab.chaos.history;

import java.util.List;

/**
 * The result of verifying a history.
 *
 * @param acknowledged the number of acknowledged appends
 * @param reads the number of successful reads
 * @param unknown the number of operations with an unknown outcome
 * @param uncovered the number of reads on a direct connection that missed a write acknowledged by
 *     another node. The client was still connected to an old primary, which
 *     docs/start/guarantees.md excludes from the guarantee
 */
public record HistoryJudgement(
        List<Violation> violations, long acknowledged, long reads, long unknown, long uncovered) {
    public HistoryJudgement {
        violations = List.copyOf(violations);
    }
}

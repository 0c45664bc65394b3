package io.pgbaton.coordinator.domain.verdict;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A verdict on the primary, with the evidence that it is based on.
 *
 * @param refusing for each vantage whose connections are refused, the time of the first refusal in
 *     the series; fresh observations only
 * @param reason one sentence for operators
 * @param evidence one line for each vantage and each voter
 * @param redial whether the voters' connections are in doubt, so that making them reconnect would
 *     give more evidence
 * @param deadButUnconfirmed whether a majority of vantages has proof that the primary is dead, and
 *     a failure verdict lacks only the confirmation of unreachable voters
 * @param unreadableVoters the voters whose walreceiver status the monitor role may not read, if a
 *     failure verdict lacks only their confirmation; otherwise empty
 */
public record Judgement(
        Verdict verdict,
        Map<String, Instant> refusing,
        String reason,
        List<String> evidence,
        boolean redial,
        boolean deadButUnconfirmed,
        Set<String> unreadableVoters) {}

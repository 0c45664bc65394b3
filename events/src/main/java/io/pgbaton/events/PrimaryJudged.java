package io.pgbaton.events;

import java.time.Instant;
import java.util.List;

/**
 * Published when the decider's verdict on the primary's health changes.
 *
 * @param verdict the verdict's name: healthy, suspected, unreachable-from, dead, silent,
 *     restarting, stuck, read-only, disk-full, no-logins, split-brain, zombie, inconclusive
 * @param at when the decider reached the verdict, by its wall clock
 * @param since when the first symptom was observed
 * @param reason a one-sentence explanation
 * @param evidence what each vantage and voter reported, one line each
 */
public record PrimaryJudged(
        String cluster,
        String primary,
        long epoch,
        String verdict,
        Instant at,
        Instant since,
        String reason,
        List<String> evidence)
        implements Event {
    @Override
    public String subject() {
        return primary;
    }
}

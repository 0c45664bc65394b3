package io.pgbaton.lab.command;

import io.pgbaton.lab.chaos.FaultPlan;
import java.time.Duration;
import java.util.Locale;

/**
 * Reports the progress of a chaos run. The remaining time is estimated from the average of the
 * completed rounds, including any time spent replacing a stuck lab.
 *
 * @param plan the complete fault plan
 */
record ChaosProgress(FaultPlan plan) {

    /**
     * Returns a progress line for display.
     *
     * @param rounds the number of completed rounds, at least 1
     * @param elapsed the time since the first round began
     */
    String after(int rounds, Duration elapsed) {
        int faults = plan.rounds().subList(0, rounds).stream().mapToInt(r -> r.size()).sum();
        Duration each = elapsed.dividedBy(rounds);
        Duration left = each.multipliedBy(plan.rounds().size() - rounds);
        return String.format(
                Locale.ROOT,
                "%d of %d faults in %s, %.1f s per round, about %s to go",
                faults,
                plan.size(),
                text(elapsed),
                each.toMillis() / 1000.0,
                text(left));
    }

    private static String text(Duration time) {
        return time.toHours() > 0
                ? "%d h %02d min".formatted(time.toHours(), time.toMinutesPart())
                : "%d min %02d s".formatted(time.toMinutes(), time.toSecondsPart());
    }
}

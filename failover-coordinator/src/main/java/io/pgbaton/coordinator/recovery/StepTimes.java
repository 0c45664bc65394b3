package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Journal;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Measures the steps of a recovery, each from the end of the previous one, and adds them to the
 * journal.
 */
public final class StepTimes {

    private final Clock clock;
    private final List<Journal.Step> pending = new ArrayList<>();
    private final Map<String, Long> millis = new LinkedHashMap<>();
    private long last = System.nanoTime();

    public StepTimes(Clock clock) {
        this.clock = clock;
    }

    /** Records that a step has just ended. */
    public void recordStepEnd(String step, @Nullable String detail) {
        long now = System.nanoTime();
        double took = (now - last) / 1e6;
        last = now;
        pending.add(
                new Journal.Step(step, clock.instant(), Math.round(took * 100) / 100.0, detail));
        millis.merge(step, Math.round(took), Long::sum);
    }

    /** Returns a copy of the journal with the steps that have ended since the previous call. */
    public Journal addTo(Journal journal) {
        Journal all = journal;
        for (Journal.Step step : pending) {
            all = all.withStep(step);
        }
        pending.clear();
        return all;
    }

    /** Returns the duration of each step of this run, in whole milliseconds. */
    public Map<String, Long> millis() {
        return millis;
    }
}

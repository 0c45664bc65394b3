package io.pgbaton.lab.command;

import io.pgbaton.lab.chaos.ChaosListener;
import io.pgbaton.lab.chaos.ChaosReport;
import io.pgbaton.lab.chaos.FaultPlan;
import io.pgbaton.lab.chaos.RoundResult;
import io.pgbaton.lab.chaos.history.Violation;
import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Prints the result of each chaos round with the estimated remaining time, and a summary at the
 * end. Also updates the JSON results file after each round.
 */
final class ChaosReporter implements ChaosListener {
    private final ChaosProgress progress;
    private final @Nullable Path json;
    private long begin = System.nanoTime();
    private boolean begun;
    private final List<RoundResult> finishedRounds = new ArrayList<>();
    private final List<Violation> additional = new ArrayList<>();
    private final List<ChaosReport.NotInjected> notInjected = new ArrayList<>();
    private final AtomicBoolean finished = new AtomicBoolean();

    /**
     * Creates a reporter.
     *
     * @param json the results file, or null to write none
     */
    ChaosReporter(FaultPlan plan, @Nullable Path json) {
        this.progress = new ChaosProgress(plan);
        this.json = json;
    }

    /**
     * Reports that a lab is ready. The first lab's startup time is excluded from the time estimate.
     */
    void labReady() {
        if (!begun) {
            begun = true;
            begin = System.nanoTime();
        }
        Screen.print("starting the clients and injecting faults");
    }

    @Override
    public void ended(RoundResult result) {
        finishedRounds.add(result);
        ChaosTable.line(result).forEach(Screen::show);
        if (!result.clean()) {
            result.violations().forEach(violation -> Screen.detail(violation.toString()));
            Screen.detail("history and violations: " + RunFolder.seenFromOutside(result.folder()));
        }
        Duration elapsed = Duration.ofNanos(System.nanoTime() - begin);
        Screen.detail(progress.after(result.number(), elapsed));
        write(new ChaosReport(progress.plan().seed(), finishedRounds, additional, notInjected));
    }

    @Override
    public void found(Violation violation) {
        additional.add(violation);
        Screen.print(violation.toString());
    }

    @Override
    public void skipped(ChaosReport.NotInjected fault) {
        notInjected.add(fault);
        Screen.show(
                "%4d  not injected: %s; %s"
                        .formatted(fault.round(), fault.kind().label(), fault.reason()));
    }

    /** Prints the summary. Only the first call, from any thread, has an effect. */
    void finish(ChaosReport report) {
        if (finished.getAndSet(true)) {
            return;
        }
        write(report);
        ChaosTable.of(report).forEach(Screen::show);
        report.atEnd().forEach(violation -> Screen.print("additional violation: " + violation));
    }

    /** Returns whether {@link #finish} has been called. */
    boolean finished() {
        return finished.get();
    }

    private void write(ChaosReport report) {
        if (json != null) {
            RunFolder.writeAtomically(json.toAbsolutePath(), ChaosJson.write(report));
        }
    }
}

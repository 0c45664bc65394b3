package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.chaos.ChaosReport;
import io.pgbaton.lab.chaos.ChaosRun;
import io.pgbaton.lab.chaos.FaultPlan;
import io.pgbaton.lab.chaos.fault.FaultKind;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresPrograms;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code chaos} command, which injects random but reproducible faults into the lab and verifies
 * the responses that clients received.
 */
@Command(
        name = "chaos",
        mixinStandardHelpOptions = true,
        description = {
            "Inject random faults into a lab while clients read and write, and check for lost writes.",
            "The same seed repeats the same faults. See docs/design/chaos.md for the kinds of faults."
        })
public final class ChaosCommand implements Callable<Integer> {
    @Mixin private LabOptions options = new LabOptions();

    @Option(
            names = "--faults",
            paramLabel = "N",
            defaultValue = "12",
            description = "Number of faults to inject (default: ${DEFAULT-VALUE}).")
    private int faults;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Repeat the faults of the run with this seed (default: random).")
    private @Nullable Long seed;

    @Option(
            names = "--only",
            paramLabel = "KIND",
            split = ",",
            description = "Inject only these kinds of faults (default: all).")
    private List<String> only = List.of();

    @Option(
            names = "--pairs",
            paramLabel = "PERCENT",
            description = {
                "Inject two simultaneous faults in this percentage of the rounds, cycling through all",
                "possible pairs (default: in some randomly chosen rounds)."
            })
    private @Nullable Integer pairs;

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description = "Write the results to FILE as JSON.")
    private @Nullable Path json;

    @Override
    public Integer call() {
        FaultPlan plan = plan();
        JsonFile.check(json);
        Labs.requireNone();
        Screen.print(
                "%d faults in %d rounds, seed %d"
                        .formatted(plan.size(), plan.rounds().size(), plan.seed()));
        ChaosReporter reporter = new ChaosReporter(plan, json);
        ChaosRun run = new ChaosRun(() -> lab(reporter), plan, reporter);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> interrupted(run, reporter), "chaos-exit"));
        try {
            run.run();
        } catch (RuntimeException e) {
            if (!run.stopped()) {
                reporter.finish(run.report());
                throw e;
            }
        }
        if (run.stopped()) {
            return 1;
        }
        ChaosReport report = run.report();
        reporter.finish(report);
        Screen.print(verdict(report, plan));
        return report.passed() ? 0 : 1;
    }

    private String verdict(ChaosReport report, FaultPlan plan) {
        if (!report.violations().isEmpty()) {
            return "%d violations; to repeat this run: %s"
                    .formatted(report.violations().size(), replayCommand(plan));
        }
        if (report.rounds().isEmpty()) {
            return "nothing was tested: none of the faults could be injected";
        }
        int skipped = report.notInjected().size();
        return "no violation (seed %d)".formatted(plan.seed())
                + (skipped == 0
                        ? ""
                        : "; %d of %d faults were not injected".formatted(skipped, plan.size()));
    }

    /**
     * Reports the results so far on Ctrl-C or SIGTERM. The lab's own shutdown hook stops the lab at
     * the same time.
     */
    private static void interrupted(ChaosRun run, ChaosReporter reporter) {
        run.stop();
        if (!reporter.finished()) {
            Screen.print("interrupted; results so far:");
            reporter.finish(run.report());
        }
    }

    private String replayCommand(FaultPlan plan) {
        StringBuilder line = new StringBuilder("./pgbaton chaos");
        line.append(" --seed ").append(plan.seed()).append(" --faults ").append(faults);
        line.append(only.isEmpty() ? "" : " --only " + String.join(",", only));
        line.append(pairs == null ? "" : " --pairs " + pairs);
        line.append(options.nodes() == 3 ? "" : " --nodes " + options.nodes());
        line.append(options.tls() ? " --tls" : "").append(options.busyOptions());
        line.append(
                options.postgres() == PostgresPrograms.DEFAULT_VERSION
                        ? ""
                        : " --postgres " + options.postgres());
        return line.toString();
    }

    private FaultPlan plan() {
        options.requireWhole("chaos");
        if (faults < 1) {
            throw new LabFailure("--faults " + faults + " is out of range", "Specify 1 or more.");
        }
        if (pairs != null && (pairs < 0 || pairs > 100)) {
            throw new LabFailure("--pairs " + pairs + " is not a percentage", "Specify 0 to 100.");
        }
        if (options.nodes() < 3 || options.nodes() > 4) {
            throw new LabFailure(
                    "chaos does not support %d nodes".formatted(options.nodes()),
                    "Use --nodes 3 or --nodes 4.");
        }
        List<FaultKind> kinds =
                only.isEmpty()
                        ? List.of(FaultKind.values())
                        : only.stream().map(ChaosCommand::kind).distinct().toList();
        long number = seed == null ? ThreadLocalRandom.current().nextInt(1_000_000) : seed;
        return pairs == null
                ? FaultPlan.of(number, faults, kinds)
                : FaultPlan.crossed(number, faults, kinds, pairs);
    }

    private static FaultKind kind(String label) {
        return FaultKind.named(label)
                .orElseThrow(() ->
                        new LabFailure(
                                "unknown kind of fault '" + label + "'",
                                "Available kinds: "
                                        + Arrays.stream(FaultKind.values())
                                                .map(FaultKind::label)
                                                .collect(Collectors.joining(", "))));
    }

    private Lab lab(ChaosReporter reporter) {
        Lab lab = options.startTrained(0);
        lab.publish();
        reporter.labReady();
        return lab;
    }
}

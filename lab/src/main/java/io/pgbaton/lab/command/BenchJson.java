package io.pgbaton.lab.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.host.ProcFile;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.load.Pgbench;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Formats a benchmark's results as JSON. */
final class BenchJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    private BenchJson() {}

    /**
     * Returns the file's text.
     *
     * @param loads pgbench's result for each run; empty if pgbench did not run
     */
    static String write(
            LabPlan plan,
            BenchSetup setup,
            List<DrillOutcome> outcomes,
            List<Pgbench.Result> loads) {
        ObjectNode root = root(plan, setup.failure(), setup.services());
        root.put("dnsDown", setup.dnsDown());
        root.putObject("settings")
                .put("pgbench", setup.busy())
                .put("longTransactions", setup.longTransactions())
                .put("wal", setup.busy() ? "default" : "lab")
                .put("silenceMs", setup.silenceMillis())
                .put("walReceiverTimeoutMs", setup.walReceiverTimeoutMillis());
        var runs = root.putArray("runs");
        for (int i = 0; i < outcomes.size(); i++) {
            ObjectNode run = runs.addObject();
            run(run, outcomes.get(i));
            if (!loads.isEmpty()) {
                run.putObject("pgbench")
                        .put("tps", loads.get(i).tps())
                        .put("abortedClients", loads.get(i).abortedClients());
            }
        }
        ObjectNode summary = root.putObject("summary");
        for (BenchFigures figure : BenchFigures.values()) {
            figure.over(outcomes)
                    .ifPresent(spread ->
                            summary.putObject(figure.key())
                                    .put("min", round(spread.min()))
                                    .put("median", round(spread.median()))
                                    .put("max", round(spread.max())));
        }
        return text(root);
    }

    /**
     * Returns the fields common to all benchmark files: the failure, the services and the machine.
     */
    static ObjectNode root(LabPlan plan, BenchFailure failure, String services) {
        ObjectNode root =
                JSON.createObjectNode().put("failure", failure.key()).put("services", services);
        root.putObject("machine")
                .put("cores", Runtime.getRuntime().availableProcessors())
                .put("memoryMiB", memory())
                .put("kernel", System.getProperty("os.version"))
                .put("dataOn", RunFolder.fileSystem())
                .put("java", System.getProperty("java.version"))
                .put("nodes", plan.nodes())
                .put("colocated", plan.colocated());
        return root;
    }

    static String text(ObjectNode root) {
        try {
            return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(root) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Adds the results of one run to its JSON object. */
    static void run(ObjectNode run, DrillOutcome outcome) {
        for (BenchFigures figure : BenchFigures.values()) {
            Optional<Double> value = figure.of(outcome);
            if (value.isEmpty()) {
                run.putNull(figure.key());
            } else if (figure == BenchFigures.FAILED || figure == BenchFigures.LOST) {
                run.put(figure.key(), value.get().longValue());
            } else {
                run.put(figure.key(), round(value.get()));
            }
        }
        ObjectNode steps = run.putObject("steps");
        outcome.steps().forEach(steps::put);
        run.put("connections", outcome.load().connections());
        run.put("sealedPrimaries", outcome.sealedPrimaries());
    }

    private static double round(double value) {
        return Math.round(value * 10) / 10.0;
    }

    private static long memory() {
        try {
            return ProcFile.MEMORY.kibibytes("MemTotal") / 1024;
        } catch (IOException e) {
            return 0;
        }
    }
}

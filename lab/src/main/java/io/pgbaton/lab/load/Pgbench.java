package io.pgbaton.lab.load;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Runs pgbench's TPC-B-like transaction without a rate limit, as background load. A pgbench client
 * exits at its first connection error and is not restarted.
 */
public final class Pgbench implements AutoCloseable {
    public static final int CLIENTS = 8;

    /** The scale factor, which gives about 150 MB of data. */
    public static final int SCALE = 10;

    private static final int WARM_UP_SECONDS = 10;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Pattern PROGRESS = Pattern.compile("progress: [\\d.]+ s, ([\\d.]+) tps");
    private static final Pattern ABORTED = Pattern.compile("client \\d+ (script \\d+ )?aborted");

    private final Process process;
    private final Path log;

    /**
     * How to run pgbench.
     *
     * @param environment libpq's variables, such as {@code PGHOST}
     * @param log receives pgbench's output, and is overwritten by each run
     */
    public record Target(String program, Map<String, String> environment, Path log) {}

    /**
     * What one run of pgbench reported.
     *
     * @param tps mean transactions per second during the warm-up
     * @param abortedClients clients that exited because of an error
     */
    public record Result(long tps, long abortedClients) {

        static Result of(String output) {
            double tps =
                    PROGRESS.matcher(output)
                            .results()
                            .limit(WARM_UP_SECONDS)
                            .mapToDouble(line -> Double.parseDouble(line.group(1)))
                            .average()
                            .orElse(0);
            return new Result(Math.round(tps), ABORTED.matcher(output).results().count());
        }
    }

    private Pgbench(Target target, String... arguments) {
        List<String> command = new ArrayList<>(List.of(target.program()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(target.environment());
        this.log = target.log();
        try {
            this.process = builder.redirectOutput(log.toFile()).start();
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot run pgbench: " + e.getMessage(), "Is the toolbox complete?", e);
        }
    }

    /** Creates and fills pgbench's tables. */
    public static void initialize(Target target) {
        try (Pgbench pgbench = new Pgbench(target, "--initialize", "--scale=" + SCALE)) {
            Await.until("pgbench to create its tables", PATIENCE, () -> !pgbench.process.isAlive());
            if (pgbench.process.exitValue() != 0) {
                throw new LabFailure("pgbench could not create its tables", pgbench.output());
            }
        }
    }

    /** Starts the load, and returns after the warm-up. */
    public static Pgbench start(Target target) {
        Pgbench pgbench =
                new Pgbench(
                        target, "--no-vacuum", "--client=" + CLIENTS, "--time=600", "--progress=1");
        try {
            Await.until("pgbench to warm up", PATIENCE, Duration.ofMillis(250), pgbench::warm);
            return pgbench;
        } catch (LabFailure e) {
            pgbench.close();
            throw e;
        }
    }

    /** Returns what pgbench has reported so far. */
    public Result result() {
        return Result.of(output());
    }

    private boolean warm() {
        if (!process.isAlive()) {
            throw new LabFailure("pgbench exited during its warm-up", output());
        }
        return PROGRESS.matcher(output()).results().count() >= WARM_UP_SECONDS;
    }

    private String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new LabFailure("cannot read " + log, "Run the benchmark again.", e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

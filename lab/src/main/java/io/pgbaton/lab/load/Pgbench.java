package io.pgbaton.lab.load;

import io.pgbaton.cluster.time.Wait;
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
 * Runs pgbench without a rate limit, as background load. A pgbench client does not reconnect, so
 * the whole program exits at the first error and is started again. That needs version 17 or later.
 */
public final class Pgbench implements AutoCloseable {
    private static final int WARM_UP_SECONDS = 10;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration RESTART_DELAY = Duration.ofMillis(500);
    private static final Pattern PROGRESS = Pattern.compile("progress: [\\d.]+ s, ([\\d.]+) tps");
    private static final Pattern ABORTED = Pattern.compile("client \\d+ (script \\d+ )?aborted");

    private static final List<String> CONTINUOUS =
            List.of("--no-vacuum", "--exit-on-abort", "--time=3600", "--progress=1");

    private final Target target;
    private final List<String> arguments;
    private Process process;
    private boolean closed;

    /**
     * How to run pgbench.
     *
     * @param environment libpq's variables, such as {@code PGHOST}
     * @param log receives pgbench's output, and is overwritten by each load
     */
    public record Target(String program, Map<String, String> environment, Path log) {}

    /**
     * What pgbench has reported.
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

        /** Returns the sum of the results of two simultaneous loads. */
        public Result plus(Result other) {
            return new Result(tps + other.tps, abortedClients + other.abortedClients);
        }
    }

    private Pgbench(Target target, List<String> arguments) {
        this.target = target;
        this.arguments = List.copyOf(arguments);
        this.process = spawn(ProcessBuilder.Redirect.to(target.log().toFile()));
    }

    /** Creates and fills pgbench's tables. */
    public static void initialize(Target target, int scale) {
        try (Pgbench pgbench =
                new Pgbench(target, List.of("--initialize", "--quiet", "--scale=" + scale))) {
            Await.until("pgbench to create its tables", TIMEOUT, () -> !pgbench.process.isAlive());
            if (pgbench.process.exitValue() != 0) {
                throw new LabFailure("pgbench could not create its tables", pgbench.output());
            }
        }
    }

    /** Starts a load that runs until it is closed. */
    public static Pgbench start(Target target, List<String> arguments) {
        List<String> all = new ArrayList<>(CONTINUOUS);
        all.addAll(arguments);
        Pgbench pgbench = new Pgbench(target, all);
        Thread.ofVirtual()
                .name("pgbench")
                .start(() -> {
                    while (pgbench.restartIfExited()) {
                        Wait.sleep(RESTART_DELAY);
                    }
                });
        return pgbench;
    }

    /** Waits until pgbench has run for ten seconds. */
    public void awaitWarmUp() {
        Await.until(
                () -> "pgbench to warm up (log: " + target.log() + ")",
                Duration.ofMinutes(1),
                Duration.ofMillis(250),
                () -> PROGRESS.matcher(output()).results().count() >= WARM_UP_SECONDS);
    }

    /** Returns what pgbench has reported so far. */
    public Result result() {
        return Result.of(output());
    }

    /** Returns false once the load is closed. */
    private synchronized boolean restartIfExited() {
        if (!closed && !process.isAlive()) {
            process = spawn(ProcessBuilder.Redirect.appendTo(target.log().toFile()));
        }
        return !closed;
    }

    private Process spawn(ProcessBuilder.Redirect output) {
        List<String> command = new ArrayList<>(List.of(target.program()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(target.environment());
        try {
            return builder.redirectOutput(output).start();
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot run pgbench: " + e.getMessage(), "Is the toolbox complete?", e);
        }
    }

    private String output() {
        try {
            return Files.readString(target.log());
        } catch (IOException e) {
            throw new LabFailure("cannot read " + target.log(), "Run the command again.", e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        process.destroyForcibly().onExit().join();
    }
}

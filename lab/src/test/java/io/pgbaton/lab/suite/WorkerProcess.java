package io.pgbaton.lab.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pgbaton.lab.suite.Unit.JUnitClass;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The connection to a JVM that runs {@link Worker}. */
final class WorkerProcess implements AutoCloseable {

    private static final Duration EXIT = Duration.ofMinutes(3);

    private final Process process;
    private final PrintWriter requests;
    private final BufferedReader replies;
    private @Nullable JUnitClass latest;

    WorkerProcess(Process process) {
        this.process = process;
        this.requests = new PrintWriter(process.outputWriter(UTF_8), true);
        this.replies = process.inputReader(UTF_8);
    }

    /**
     * Each tier and each set of properties needs its own JVM. A class may have closed what its
     * static fields hold, and a shared lab keeps its version of PostgreSQL.
     */
    boolean canRun(JUnitClass test) {
        return process.isAlive()
                && (latest == null
                        || (latest.tier() == test.tier()
                                && latest.properties().equals(test.properties())));
    }

    /** Runs a class. After the timeout, ends the JVM and reports a failure. */
    Outcome run(String unit, JUnitClass test, Duration timeout, Path log) {
        latest = test;
        requests.println(Worker.encode(new Worker.Request(test, log.toString())));
        CompletableFuture<Outcome> reply =
                CompletableFuture.supplyAsync(() -> reply(unit), Thread::startVirtualThread);
        if (Processes.completes(reply, timeout)) {
            return reply.join();
        }
        Processes.end(process);
        return Outcome.failure(unit, "timed out after " + timeout.toMinutes() + " minutes");
    }

    @Override
    public void close() {
        requests.close();
        Processes.awaitExit(process, EXIT);
    }

    private Outcome reply(String unit) {
        StringBuilder output = new StringBuilder();
        try {
            for (String line = replies.readLine(); line != null; line = replies.readLine()) {
                if (line.startsWith(Worker.REPLY)) {
                    return Worker.decode(line.substring(Worker.REPLY.length()), Outcome.class);
                }
                output.append('\n').append(line);
            }
        } catch (IOException e) {
            output.append('\n').append(e);
        }
        Processes.awaitExit(process, EXIT);
        return Outcome.failure(unit, "the JVM of the test exited" + output);
    }
}

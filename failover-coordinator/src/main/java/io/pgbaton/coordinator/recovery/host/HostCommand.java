package io.pgbaton.coordinator.recovery.host;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.process.Subprocess;
import io.pgbaton.coordinator.recovery.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command from the cluster file for one node, as a separate process without a shell. On
 * timeout, the process and all its descendants are killed.
 */
public final class HostCommand {

    private static final Result WITHDRAWN = new Result(End.WITHDRAWN, "was canceled");

    private static final Duration POLL = Duration.ofMillis(500);

    private final List<String> arguments;
    private final Duration timeout;
    private final Optional<String> objection;
    private volatile boolean withdrawn;
    private volatile @Nullable Process process;

    /** The ways in which a command can end. */
    public enum End {
        /** The command exited with status 0. */
        DONE,
        /** The command exited with a nonzero status. */
        FAILED,
        NOT_STARTED,
        TIMED_OUT,
        WITHDRAWN
    }

    /**
     * The result of running a command.
     *
     * @param detail a description for logs and alerts
     */
    public record Result(End end, String detail) {

        /** Returns why the command did not succeed, or empty if it did. */
        public Optional<String> failureReason() {
            return end == End.DONE ? Optional.empty() : Optional.of(detail);
        }
    }

    /**
     * Creates the command, replacing the placeholders for node and host in its arguments with this
     * node's name and host.
     */
    public HostCommand(
            ClusterSpec.Command command, ClusterSpec.Node node, PermittedPrograms permitted) {
        this.objection = permitted.objection(command);
        this.timeout = command.timeout();
        this.arguments =
                command.command().stream()
                        .map(w -> w.replace("{host}", node.host()).replace("{node}", node.name()))
                        .toList();
    }

    /** Runs the command, and waits until it exits or times out. */
    public Result run() {
        return run(() -> false);
    }

    /**
     * Runs the command, and waits until it exits or times out.
     *
     * @param progressing whether the command's work is advancing, which restarts the timeout
     */
    Result run(BooleanSupplier progressing) {
        if (withdrawn) {
            return WITHDRAWN;
        }
        if (objection.isPresent()) {
            return new Result(End.NOT_STARTED, objection.get());
        }
        try {
            Process started = new Subprocess(arguments).start();
            process = started;
            LastOutputLine reported = LastOutputLine.of(started.getInputStream());
            if (withdrawn) {
                Subprocess.kill(started);
            }
            if (!awaitExit(started, progressing)) {
                Subprocess.kill(started);
                return new Result(End.TIMED_OUT, "timed out after " + timeout.toSeconds() + " s");
            }
            if (withdrawn) {
                return WITHDRAWN;
            }
            int status = started.exitValue();
            String detail = "exited with status " + status;
            if (status == 0) {
                return new Result(End.DONE, detail);
            }
            String why = reported.awaitLastLine();
            return new Result(End.FAILED, why.isEmpty() ? detail : detail + ": " + why);
        } catch (IOException e) {
            return new Result(End.NOT_STARTED, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            cancel();
            return WITHDRAWN;
        }
    }

    private boolean awaitExit(Process started, BooleanSupplier progressing)
            throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        while (!started.waitFor(
                Math.min(deadline.remainingNanos(), POLL.toNanos()), TimeUnit.NANOSECONDS)) {
            if (progressing.getAsBoolean()) {
                deadline = Deadline.after(timeout);
            } else if (deadline.passed()) {
                return false;
            }
        }
        return true;
    }

    /** Kills the command if it is running, and otherwise prevents it from starting. */
    void cancel() {
        withdrawn = true;
        Process running = process;
        if (running != null) {
            Subprocess.kill(running);
        }
    }
}

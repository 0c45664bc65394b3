package io.pgbaton.connect.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * An external program, which is run without a shell. By default its input is empty, so that it
 * cannot wait at a prompt, and its standard output and standard error share one pipe.
 */
public final class Subprocess {

    private final ProcessBuilder builder;

    public Subprocess(List<String> command) {
        builder = new ProcessBuilder(command).redirectErrorStream(true);
    }

    public Subprocess withVariables(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /** Removes environment variables by their names. */
    public Subprocess withoutVariables(Predicate<String> names) {
        builder.environment().keySet().removeIf(names);
        return this;
    }

    /** Selects untranslated messages, for output that is parsed. */
    public Subprocess inCLocale() {
        return withVariables(Map.of("LC_ALL", "C"));
    }

    public Subprocess inputFrom(Redirect source) {
        builder.redirectInput(source);
        return this;
    }

    public Subprocess outputTo(Redirect target) {
        builder.redirectOutput(target);
        return this;
    }

    /** Separates standard error from standard output. */
    public Subprocess errorsTo(Redirect target) {
        builder.redirectErrorStream(false).redirectError(target);
        return this;
    }

    public Process start() throws IOException {
        Process process = startWithOpenInput();
        process.getOutputStream().close();
        return process;
    }

    /** Starts a program that runs until its input is closed, as it is when this process dies. */
    public Process startWithOpenInput() throws IOException {
        return builder.start();
    }

    /** Waits for a process, and returns its exit status. An interrupt sends it SIGTERM. */
    public static int await(Process process) throws InterruptedException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroy();
            throw e;
        }
    }

    /** Kills a process and all its descendants. */
    public static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Sends a process SIGTERM, and kills it and its descendants once it had time to clean up. */
    public static void terminate(Process process, Duration grace) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroy();
        try {
            if (!process.waitFor(grace)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}

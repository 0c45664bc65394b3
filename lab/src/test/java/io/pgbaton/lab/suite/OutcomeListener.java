package io.pgbaton.lab.suite;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Collects the outcome of a class, and prints its progress. A failed assumption counts as a skip,
 * and a class that fails or is skipped as a whole counts as one test.
 */
final class OutcomeListener implements TestExecutionListener {

    private Outcome outcome = Outcome.EMPTY;

    synchronized Outcome outcome() {
        return outcome;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            System.out.println(Instant.now() + " started " + name(test));
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        add(Outcome.skip(name(test), reason));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Throwable cause = result.getThrowable().orElseGet(() -> new Throwable("no reason given"));
        switch (result.getStatus()) {
            case SUCCESSFUL -> add(test.isTest() ? Outcome.PASSED : Outcome.EMPTY);
            case ABORTED -> add(Outcome.skip(name(test), String.valueOf(cause.getMessage())));
            case FAILED -> {
                StringWriter trace = new StringWriter();
                cause.printStackTrace(new PrintWriter(trace));
                System.out.println(Instant.now() + " FAILED " + name(test) + "\n" + trace);
                add(Outcome.failure(name(test), trace.toString()));
            }
        }
    }

    private synchronized void add(Outcome more) {
        outcome = outcome.plus(more);
    }

    private static String name(TestIdentifier test) {
        String qualified =
                switch (test.getSource().orElse(null)) {
                    case MethodSource method ->
                            method.getClassName() + "#" + method.getMethodName();
                    case ClassSource source -> source.getClassName();
                    case null, default -> test.getDisplayName();
                };
        return qualified.substring(qualified.lastIndexOf('.') + 1);
    }
}

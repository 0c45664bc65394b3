package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How much of the model a test run covers. The bounds are numbers of states and histories, so every
 * machine checks the same ones. {@code -Dmodel.complete=true} selects the depth of {@code ./pgbaton
 * test subject model}.
 */
final class ModelDepth {

    private static final boolean COMPLETE = Boolean.getBoolean("model.complete");

    /** Ends a complete search with a clear failure before it exhausts the memory. */
    private static final int MOST_STATES = 40_000_000;

    private ModelDepth() {}

    /** Returns whether {@code -Dmodel.size}, a prefix of the name, selects this size. */
    static boolean selects(SearchConfiguration size) {
        return size.name().startsWith(System.getProperty("model.size", ""));
    }

    /** Returns the number of states after which the search of one size stops. */
    static int states(int inShortRun) {
        return Integer.getInteger("model.states", COMPLETE ? MOST_STATES : inShortRun);
    }

    /** Returns the number of random histories to play. */
    static int histories(int inShortRun, int inCompleteRun) {
        return Integer.getInteger("model.histories", COMPLETE ? inCompleteRun : inShortRun);
    }

    /** Asserts that a search found no violation, and that it finished if this run requires that. */
    static void assertSafe(SearchConfiguration size, Explorer.Found found) {
        System.out.println(size + ": " + found.description());
        assertThat(found.violation()).as(found.description()).isNull();
        if (COMPLETE) {
            assertThat(found.complete())
                    .as("all states were visited: " + found.description())
                    .isTrue();
        }
    }
}

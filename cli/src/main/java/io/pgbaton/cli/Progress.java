package io.pgbaton.cli;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows progress while a command waits: one line per step and, in a terminal, a progress bar below.
 * Prints nothing with {@code --json}.
 */
public final class Progress {

    private static final int WIDTH = 40;

    private final Pgbaton root;
    private @Nullable String reported;
    private String bar = "";

    public Progress(Pgbaton root) {
        this.root = root;
    }

    /** Prints the current step, unless it is the same as the previous one. */
    public void printStep(String activity) {
        if (!root.json() && !activity.equals(reported)) {
            reported = activity;
            draw("");
            root.out().println("  " + activity);
            root.out().flush();
        }
    }

    /**
     * Updates the progress bar.
     *
     * @param done the percentage completed, or empty if unknown; called only if a bar is shown
     */
    public void updatePercent(Supplier<Optional<Integer>> done) {
        if (!root.json() && root.external().isInteractive()) {
            draw(done.get().map(Progress::bar).orElse(""));
        }
    }

    private static String bar(int percent) {
        int full = percent * WIDTH / 100;
        return "  [%s%s] %3d %%".formatted("#".repeat(full), ".".repeat(WIDTH - full), percent);
    }

    /** Replaces the progress bar on the current line. */
    private void draw(String next) {
        if (!next.equals(bar)) {
            String blank = next.isEmpty() ? "\r" + " ".repeat(bar.length()) : "";
            root.out().print(blank + "\r" + next);
            root.out().flush();
            bar = next;
        }
    }
}

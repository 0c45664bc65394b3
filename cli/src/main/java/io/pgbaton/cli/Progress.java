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

    private final Pgbaton top;
    private @Nullable String told;
    private String bar = "";

    public Progress(Pgbaton top) {
        this.top = top;
    }

    /** Prints the current step, unless it is the same as the previous one. */
    public void printStep(String doing) {
        if (!top.json() && !doing.equals(told)) {
            told = doing;
            draw("");
            top.out().println("  " + doing);
            top.out().flush();
        }
    }

    /**
     * Updates the progress bar.
     *
     * @param done the percentage completed, or empty if unknown; called only if a bar is shown
     */
    public void updatePercent(Supplier<Optional<Integer>> done) {
        if (!top.json() && top.external().isInteractive()) {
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
            top.out().print(blank + "\r" + next);
            top.out().flush();
            bar = next;
        }
    }
}

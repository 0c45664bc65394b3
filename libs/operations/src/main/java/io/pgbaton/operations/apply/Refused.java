package io.pgbaton.operations.apply;

import java.util.List;

/**
 * The refusal to store a cluster file.
 *
 * @param reason a summary of what is refused and why
 * @param objections one line for each objection; empty if the reason is sufficient
 */
public record Refused(String reason, List<String> objections) implements Checked {

    /** Returns the reason, followed by one line for each objection. */
    public String message() {
        return objections.isEmpty() ? reason : reason + "\n  " + String.join("\n  ", objections);
    }
}

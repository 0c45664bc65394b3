package io.pgbaton.operations.status;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Comparator;

/**
 * A pool's state in {@link ClusterStatus}. It is displayed and serialized as one phrase, such as
 * {@code paused: orders}.
 *
 * @param details the rest of the phrase, including its leading punctuation; empty if there is
 *     nothing to add
 */
public record PoolCondition(Kind kind, String details) {

    /**
     * The states of a pool. Scripts and the web console match the labels, so they must not change.
     */
    public enum Kind {
        UNKNOWN("unknown"),
        UNREACHABLE("unreachable"),
        NO_SERVER("routes to no server"),
        PAUSED("paused"),
        REJECTS_MONITOR("rejects new logins from the health-monitor"),
        NO_LOGINS("accepts no new logins"),
        SERVING("serving");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    /** Returns whether the state is of the given kind, and has no details. */
    boolean isExactly(Kind wanted) {
        return kind == wanted && details.isEmpty();
    }

    /** Parses the result of {@link #toString}. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static PoolCondition parse(String text) {
        Kind kind =
                Arrays.stream(Kind.values())
                        .filter(known -> text.startsWith(known.label))
                        .max(Comparator.comparingInt(known -> known.label.length()))
                        .orElseThrow(() -> new IllegalArgumentException("unknown state: " + text));
        return new PoolCondition(kind, text.substring(kind.label.length()));
    }

    @JsonValue
    @Override
    public String toString() {
        return kind.label + details;
    }
}

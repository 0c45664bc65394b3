package io.pgbaton.operations.status;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Comparator;

/**
 * A node's state in {@link ClusterStatus}. It is displayed and serialized as one phrase, such as
 * {@code down (3/3 vantages)}.
 *
 * @param details the rest of the phrase, including its leading punctuation; empty if the node
 *     responds to all vantages, its replay is not paused, and no restart is pending
 */
public record NodeCondition(Kind kind, String details) {

    /**
     * The states of a node. Scripts and the web console match the labels, so they must not change.
     */
    public enum Kind {

        /** No vantage has a recent observation. */
        UNKNOWN("unknown"),
        DOWN("down"),
        SILENT("silent"),
        RESTARTING("restarting"),
        REJECTS_MONITOR("rejects the monitor"),
        /** The node responds, but has not reported its state. */
        UP("up"),
        FENCED("fenced"),
        READ_ONLY("read-only"),
        WRITES_WAIT("writes wait"),
        WRITABLE("writable"),
        /** The node accepts writes although it is not the primary. */
        STRAY_WRITABLE("WRITABLE, not the primary of record"),
        STREAMING("streaming"),
        DELAYED("replaying with delay"),
        NOT_STREAMING("not streaming");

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
    static NodeCondition parse(String text) {
        Kind kind =
                Arrays.stream(Kind.values())
                        .filter(known -> text.startsWith(known.label))
                        .max(Comparator.comparingInt(known -> known.label.length()))
                        .orElseThrow(() -> new IllegalArgumentException("unknown state: " + text));
        return new NodeCondition(kind, text.substring(kind.label.length()));
    }

    @JsonValue
    @Override
    public String toString() {
        return kind.label + details;
    }
}

package io.pgbaton.operations.check;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a failover would be like today; also the JSON of {@code pgbaton check} (docs/check.md).
 *
 * @param summary who could take over, whether anything does that, and what could be lost
 * @param primary null where there is not exactly one
 * @param successors the standbys that could take over
 * @param writes whether promoting a standby would restore writes
 * @param manager the program that leads the cluster; null: none was seen
 * @param automatic whether a standby would be promoted without a person
 * @param loss whether confirmed commits could be lost
 * @param findings the worst first
 */
public record CheckReport(
        String summary,
        Verdict verdict,
        @Nullable String primary,
        List<String> successors,
        Answer writes,
        @Nullable String manager,
        Answer automatic,
        Answer loss,
        List<Node> nodes,
        List<Finding> findings,
        List<Finding> unknown) {

    /** The best first. */
    public enum Verdict {
        /** Nothing was found, and all could be seen. */
        GOOD,
        UNKNOWN,
        WARNING,
        /** Clients suffer now, or a failover may be impossible. */
        CRITICAL;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** To a question of the summary. */
    public enum Answer {
        YES,
        NO,
        UNKNOWN;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A server that was asked.
     *
     * @param role {@code primary} or {@code standby}
     * @param follows the server that it streams from; null: none that was asked
     * @param synchronous whether the primary's commits count its word now
     * @param behindBytes what it lacks of the primary's; null: not known
     * @param hindrance why it would not take over; null: nothing is known against it
     */
    public record Node(
            String name,
            String address,
            int version,
            String role,
            @Nullable String follows,
            boolean synchronous,
            @Nullable Long behindBytes,
            @Nullable String hindrance) {}

    /**
     * What would hurt, with its cure; or what is not known, with the way to know.
     *
     * @param nodes empty: it is about the cluster
     */
    public record Finding(Verdict severity, List<String> nodes, String text) {}
}

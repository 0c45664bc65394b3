package io.pgbaton.check;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The report of {@code pgbaton check} on what a failover would do today. Also the command's JSON
 * output (docs/start/check.md).
 *
 * @param summary which standby could take over, whether that would happen automatically, and what
 *     data could be lost
 * @param primary the primary's name; null unless there is exactly one primary
 * @param successors the standbys that could take over
 * @param writes whether promoting a standby would restore writes
 * @param manager the cluster's failover manager; null if none was detected
 * @param automatic whether a standby would be promoted automatically
 * @param loss whether confirmed commits could be lost
 * @param findings the problems found, most severe first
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

    /** The severity of a finding or of the whole report, in ascending order. */
    public enum Verdict {
        /** No problem was found, and everything could be checked. */
        GOOD,
        UNKNOWN,
        WARNING,
        /** Clients are affected now, or a failover may be impossible. */
        CRITICAL;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The answer to one of the questions in the report's summary. */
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

    /** The role that a server reports. */
    public enum Role {
        PRIMARY,
        STANDBY;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A server that the check queried.
     *
     * @param follows the server that it streams from; null if that is none of the queried servers
     * @param synchronous whether it is currently a synchronous standby of the primary
     * @param behindBytes its replication lag behind the primary; null if unknown
     * @param hindrance why it would not take over; null if no reason is known
     */
    public record Node(
            String name,
            String address,
            int version,
            Role role,
            @Nullable String follows,
            boolean synchronous,
            @Nullable Long behindBytes,
            @Nullable String hindrance) {}

    /**
     * A problem with its remedy, or something that could not be determined and how to find it out.
     *
     * @param nodes the affected nodes; empty if the finding concerns the whole cluster
     */
    public record Finding(Verdict severity, List<String> nodes, String text) {}
}

package io.pgbaton.cluster.spec;

import java.time.Duration;
import java.util.Map;

/**
 * The settings that select the nodes to which the read-only endpoint routes.
 *
 * @param maxLag the replication lag above which a standby serves no reads
 * @param whenNone what happens while no standby qualifies
 */
public record Reads(Duration maxLag, WhenNone whenNone) {

    /** The settings that apply if the cluster file has none. */
    public static final Reads DEFAULT = new Reads(Duration.ofSeconds(10), WhenNone.REFUSE);

    /**
     * The behavior while no standby qualifies: refuse connections, or route them to the primary.
     */
    public enum WhenNone {
        REFUSE,
        PRIMARY
    }

    static Reads read(Section spec) {
        Section section = spec.optionalSection("reads");
        Reads reads =
                new Reads(
                        section.optional(
                                "maxLag",
                                DEFAULT.maxLag(),
                                ScalarReader.duration(Duration.ofSeconds(1), Duration.ofDays(1))),
                        section.optional(
                                "whenNone",
                                DEFAULT.whenNone(),
                                ScalarReader.oneOf(WhenNone.class, Map.of())));
        section.reportUnknownKeys();
        return reads;
    }
}

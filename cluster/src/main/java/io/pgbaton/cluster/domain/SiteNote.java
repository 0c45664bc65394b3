package io.pgbaton.cluster.domain;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the deciders of two sites tell each other: one row of each kind in {@code
 * pgbaton.site_note}, written on the primary. So no site needs the other's etcd, or a port. No
 * promotion rests on a note.
 */
public sealed interface SiteNote {
    /**
     * Of the site that serves.
     *
     * @param topology the one that it has sealed
     * @param astray nodes of the other site that cannot follow with the data they have
     * @param left where its line leaves the one that the other site served last; null: that never
     *     served
     */
    record Serving(Topology topology, Map<String, Rejoin.How> astray, @Nullable Fork left)
            implements SiteNote {
        public Serving {
            astray = Collections.unmodifiableSortedMap(new TreeMap<>(astray));
        }
    }

    /**
     * Of the site that wants the writes.
     *
     * @param id that of its order
     * @param nodes of both sites, as its cluster file has them
     * @param dryRun whether it only asks what stands against it
     * @param paused whether its pools have paused: the other site may begin
     */
    record Request(String id, String author, List<String> nodes, boolean dryRun, boolean paused)
            implements SiteNote {
        public Request {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Of the site that serves, to a request.
     *
     * @param checks what stands for and against it there
     */
    record Answer(String id, List<SwitchoverReport.Check> checks) implements SiteNote {
        public Answer {
            checks = List.copyOf(checks);
        }
    }

    /** Of the site that follows: what it had for itself when it was replaced. */
    record Lost(List<String> lines) implements SiteNote {
        public Lost {
            lines = List.copyOf(lines);
        }
    }
}

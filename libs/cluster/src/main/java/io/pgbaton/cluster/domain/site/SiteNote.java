package io.pgbaton.cluster.domain.site;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A message between the deciders of two sites. Each kind of message is one row in {@code
 * pgbaton.site_note} on the primary, so neither site needs access to the other's etcd or an
 * additional port. No promotion depends on such a message.
 */
public sealed interface SiteNote {
    /**
     * The state that the active site publishes for the standby site.
     *
     * @param topology the active site's sealed topology
     * @param astray the nodes of the standby site that cannot replicate with their current data
     * @param left where the active site's timeline history branches off the one that the other site
     *     had when it was last active; null if the other site was never active
     */
    record Serving(Topology topology, Map<String, Rejoin.How> astray, @Nullable Fork left)
            implements SiteNote {
        public Serving {
            astray = Collections.unmodifiableSortedMap(new TreeMap<>(astray));
        }
    }

    /**
     * The standby site's request to become the active site.
     *
     * @param id the ID of the operator's request
     * @param nodes the nodes of both sites, according to the standby site's cluster file
     * @param dryRun whether only the pre-flight checks are requested
     * @param paused whether the standby site's pools have paused, so that the active site may start
     *     the handover
     * @param deadlineMillis the Unix time, by the primary's clock, after which the active site must
     *     not stop writes; null unless the pools have paused
     */
    record Request(
            String id,
            String author,
            List<String> nodes,
            boolean dryRun,
            boolean paused,
            @Nullable Long deadlineMillis)
            implements SiteNote {
        public Request {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * The active site's response to a request for a site switchover.
     *
     * @param checks the results of the pre-flight checks at the active site
     */
    record Answer(String id, List<SwitchoverReport.Check> checks) implements SiteNote {
        public Answer {
            checks = List.copyOf(checks);
        }
    }

    /**
     * The standby site's report of the commits that only it had when it was replaced as the active
     * site.
     */
    record Lost(List<String> lines) implements SiteNote {
        public Lost {
            lines = List.copyOf(lines);
        }
    }

    /** The standby site's report of whether it could become active. */
    record Takeover(String site, TakeoverReadiness readiness) implements SiteNote {}
}

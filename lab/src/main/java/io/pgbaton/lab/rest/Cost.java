package io.pgbaton.lab.rest;

import java.util.List;

/**
 * The resource usage of one component of a lab.
 *
 * @param part the component's name, such as health-monitor, etcd or PostgreSQL
 * @param corePercent CPU usage in percent of one core
 * @param memory the proportional set size (PSS) in MiB, in which shared pages are divided among
 *     their users
 * @param largest the highest peak resident set size (RSS) of any of its processes, in MiB
 */
public record Cost(String part, double corePercent, double memory, double largest) {

    /** Returns the combined usage of several components. */
    static Cost together(String name, List<Cost> parts) {
        return new Cost(
                name,
                parts.stream().mapToDouble(Cost::corePercent).sum(),
                parts.stream().mapToDouble(Cost::memory).sum(),
                parts.stream().mapToDouble(Cost::largest).max().orElse(0));
    }

    /**
     * Returns the increase over an earlier measurement, divided by the number of clusters added
     * since.
     */
    Cost addedByEach(int clusters, Cost before) {
        return new Cost(
                part,
                (corePercent - before.corePercent) / clusters,
                (memory - before.memory) / clusters,
                (largest - before.largest) / clusters);
    }
}

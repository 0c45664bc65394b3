package io.pgbaton.lab.chaos.history;

/**
 * The server that responded to an operation.
 *
 * @param node the address that the server reports for itself
 * @param timeline its current timeline, or 0 on a standby
 * @param major its PostgreSQL major version; each version has its own timelines
 */
public record AnsweringServer(String node, int timeline, int major) {
    @Override
    public String toString() {
        return node + " on timeline " + timeline;
    }
}

package io.pgbaton.operations.status;

import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of querying one health-monitor.
 *
 * @param nodes its newest observation of each node
 * @param pools its newest observation of each pool
 * @param trouble why it did not respond, in which case both lists are empty
 */
public record MonitorReport(
        List<NodeObserved> nodes, List<PoolObserved> pools, @Nullable String trouble) {

    /** Returns the report for a monitor that did not respond. */
    public static MonitorReport unanswered(String why) {
        return new MonitorReport(List.of(), List.of(), why);
    }
}

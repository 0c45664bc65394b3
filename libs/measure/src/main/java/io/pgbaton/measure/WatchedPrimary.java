package io.pgbaton.measure;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.status.MonitorReport;
import io.pgbaton.operations.status.StatusReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The topology's primary, as observed by the health-monitors. The monitors reach the primary
 * independently of the clients' endpoint, and querying them requires no database password.
 */
final class WatchedPrimary {

    private final String cluster;
    private final String node;
    private final List<String> addresses;
    private final StatusReader.Monitors monitors;
    private final List<String> problems = new ArrayList<>();

    WatchedPrimary(Store store, String cluster, StatusReader.Monitors monitors) {
        this.cluster = cluster;
        this.monitors = monitors;
        this.node =
                store.get(Key.topology(cluster))
                        .orElseThrow(() ->
                                new MeasurementException(
                                        cluster
                                                + " has no primary recorded in etcd; see: pgbaton"
                                                + " status"))
                        .value()
                        .primary();
        this.addresses =
                store.list(Key.monitorsPrefix()).entries().stream()
                        .map(entry -> store.read(entry, Member.class).value().address())
                        .toList();
    }

    String node() {
        return node;
    }

    /**
     * Returns the highest WAL write position that any health-monitor has observed on the primary.
     */
    Optional<TimelinePosition> walPosition() {
        problems.clear();
        List<TimelinePosition> seen = new ArrayList<>();
        for (Map.Entry<String, MonitorReport> report : monitors.ask(addresses).entrySet()) {
            if (report.getValue().trouble() != null) {
                problems.add(report.getKey() + " " + report.getValue().trouble());
            }
            report.getValue()
                    .nodes()
                    .forEach(observed -> walPosition(observed).ifPresent(seen::add));
        }
        return seen.stream()
                .max(
                        Comparator.comparingInt(TimelinePosition::timeline)
                                .thenComparing(TimelinePosition::lsn));
    }

    private Optional<TimelinePosition> walPosition(NodeObserved observed) {
        NodeState state = observed.state();
        if (!observed.cluster().equals(cluster)
                || !observed.node().equals(node)
                || state == null
                || state.writeLsn() == null
                || state.systemIdentifier().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new TimelinePosition(
                        state.systemIdentifier(), state.timeline(), Lsn.parse(state.writeLsn())));
    }

    /** Returns the error message to use if {@link #walPosition} keeps returning empty. */
    String notObservedMessage() {
        return "no health-monitor reports the WAL position of the primary %s%s, so the endpoint's routing cannot be verified; see: pgbaton status"
                .formatted(
                        node, problems.isEmpty() ? "" : " (" + String.join(", ", problems) + ")");
    }
}

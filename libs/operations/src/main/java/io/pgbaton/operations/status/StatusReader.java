package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.UnknownEngine;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.operations.alerts.EtcdAlerts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects a {@link ClusterStatus} from etcd and from the health-monitors that are registered
 * there.
 */
public final class StatusReader {

    /** Queries health-monitors in parallel, by {@code host:port}. */
    @FunctionalInterface
    public interface Monitors {
        Map<String, MonitorReport> ask(List<String> addresses);
    }

    private final Monitors monitors;
    private final Instant now;
    private final List<String> notes = new ArrayList<>();
    private final List<NodeObserved> nodes = new ArrayList<>();
    private final List<PoolObserved> pools = new ArrayList<>();

    /**
     * Creates a reader for a single use. It accumulates notes about what could not be determined.
     */
    public StatusReader(Monitors monitors, Instant now) {
        this.monitors = monitors;
        this.now = now;
    }

    /** Reads the status of one cluster from etcd and the health-monitors. */
    public ClusterStatus read(Store store, String cluster) {
        ClusterSpec spec = spec(store, cluster);
        Topology topology = value(store, Key.topology(cluster));
        Map<String, Map<String, Member>> monitors = monitors(store);
        ask(
                monitors.values().stream()
                        .flatMap(m -> m.values().stream())
                        .map(Member::address)
                        .toList());
        Hold hold =
                store.get(Key.hold(cluster))
                        .map(Versioned::value)
                        .filter(stored -> stored.isActiveAt(now))
                        .orElse(null);
        Journal journal = value(store, Key.recovery(cluster));
        MajorUpgrade upgrade = underWay(value(store, Key.majorUpgrade(cluster)));
        List<NodeObserved> seen = nodes.stream().filter(o -> o.cluster().equals(cluster)).toList();
        List<ClusterStatus.NodeLine> lines =
                NodeLines.of(seen, spec, topology, journal, now).stream()
                        .map(line -> withProgress(store, cluster, line))
                        .toList();
        return new ClusterStatus(
                cluster,
                now,
                true,
                value(store, Key.decider(cluster)),
                topology,
                degraded(topology, spec),
                CurrentFailureForecast.read(store, cluster, topology, hold, lines),
                value(store, Key.verdict(cluster)),
                value(store, Key.suspicion(cluster)),
                hold,
                journal != null && !journal.phase().terminal() ? journal : null,
                value(store, Key.refusal(cluster)),
                underWay(value(store, Key.switchover(cluster))),
                underWay(value(store, Key.failover(cluster))),
                underWay(value(store, Key.restart(cluster))),
                underWay(value(store, Key.restoration(cluster))),
                upgrade == null ? null : ClusterStatus.UpgradeLine.of(upgrade),
                spec == null || spec.sites() == null ? null : value(store, Key.siteReport(cluster)),
                parameters(store, cluster, spec),
                rejoins(store, topology, cluster),
                toReclone(store, cluster),
                lines,
                spec == null || topology == null
                        ? List.of()
                        : SlotLines.of(seen, spec, topology, journal, now),
                poolLines(cluster, applied(store, cluster), spec),
                vantages(monitors, spec),
                alerts(store, cluster),
                notes);
    }

    /**
     * Reads the status of the monitored clusters from the health-monitors alone, without etcd.
     *
     * @param addresses the monitors' addresses
     * @param wanted the only cluster to return; null for all
     */
    public List<ClusterStatus> readWithoutEtcd(List<String> addresses, @Nullable String wanted) {
        ask(addresses);
        TreeSet<String> clusters = new TreeSet<>();
        nodes.forEach(o -> clusters.add(o.cluster()));
        List<ClusterStatus> all = new ArrayList<>();
        for (String cluster : clusters) {
            if (wanted == null || wanted.equals(cluster)) {
                all.add(seenOnly(cluster));
            }
        }
        return all;
    }

    /** Returns notes about what could not be determined. */
    public List<String> notes() {
        return notes;
    }

    private ClusterStatus seenOnly(String cluster) {
        List<NodeObserved> seen = nodes.stream().filter(o -> o.cluster().equals(cluster)).toList();
        TreeSet<String> vantages = new TreeSet<>();
        seen.forEach(o -> vantages.add(o.vantage()));
        return new ClusterStatus(
                cluster,
                now,
                false,
                null,
                null,
                false,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(),
                NodeLines.of(seen, null, null, null, now),
                List.of(),
                poolLines(cluster, Map.of(), null),
                vantages.stream()
                        .map(v -> new ClusterStatus.VantageLine(v, List.of("answers"), null))
                        .toList(),
                List.of(),
                notes);
    }

    private void ask(List<String> addresses) {
        Map<String, MonitorReport> reports = monitors.ask(addresses);
        reports.forEach((address, report) -> {
            nodes.addAll(report.nodes());
            pools.addAll(report.pools());
            if (report.trouble() != null) {
                notes.add("monitor " + address + " " + report.trouble());
            }
        });
    }

    private @Nullable ClusterSpec spec(Store store, String cluster) {
        try {
            Optional<ClusterSpec> declared = DeclaredFile.of(store, cluster).read();
            if (declared.isEmpty()) {
                notes.add("no cluster file is stored for " + cluster);
            }
            return declared.map(spec -> withAddressesInUse(store, spec)).orElse(null);
        } catch (UnknownEngine e) {
            notes.add(e.getMessage());
            return null;
        } catch (InvalidSpec e) {
            notes.add(
                    "the stored cluster file cannot be parsed by this version: " + e.getMessage());
            return null;
        }
    }

    /** Returns the decider's report, unless it is about an earlier cluster file. */
    private @Nullable ParameterReport parameters(
            Store store, String cluster, @Nullable ClusterSpec spec) {
        ParameterReport report = value(store, Key.parameters(cluster));
        if (spec == null || (report == null && spec.parameters().isEmpty())) {
            return null;
        }
        if (report == null || !report.declared().equals(spec.parameters())) {
            notes.add("spec.parameters has not been applied to the nodes yet");
            return null;
        }
        return report;
    }

    private static ClusterSpec withAddressesInUse(Store store, ClusterSpec declared) {
        String cluster = declared.name();
        KnownServers servers =
                KnownServers.of(
                        declared,
                        value(store, Key.identities(cluster)),
                        value(store, Key.topology(cluster)));
        return servers == null ? declared : servers.effective();
    }

    private List<ClusterStatus.PoolLine> poolLines(
            String cluster, Map<String, AppliedPool> applied, @Nullable ClusterSpec spec) {
        List<PoolObserved> seen = pools.stream().filter(o -> o.cluster().equals(cluster)).toList();
        return PoolLines.of(seen, applied, spec, now);
    }

    private static ClusterStatus.NodeLine withProgress(
            Store store, String cluster, ClusterStatus.NodeLine line) {
        RejoinProgress progress =
                Headline.isDownOrUnknown(line)
                        ? value(store, Key.rejoining(cluster, line.node()))
                        : null;
        return progress == null ? line : line.withProgress(progress);
    }

    private static List<Rejoin> rejoins(Store store, @Nullable Topology topology, String cluster) {
        return store.list(Key.rejoinsPrefix(cluster)).entries().stream()
                .map(entry -> store.read(entry, Rejoin.class).value())
                .filter(rejoin -> topology != null && rejoin.epoch().equals(topology.epoch()))
                .toList();
    }

    private static SortedMap<String, Epoch> toReclone(Store store, String cluster) {
        SortedMap<String, Epoch> nodes = new TreeMap<>();
        store.list(Key.epochsPrefix(cluster)).entries().stream()
                .map(entry -> store.read(entry, EpochRecord.class).value())
                .forEach(record -> record.toReclone().forEach(n -> nodes.put(n, record.epoch())));
        return nodes;
    }

    /**
     * Returns the firing alerts: first any about etcd itself, then the stored ones, oldest first.
     */
    private List<FiringAlert> alerts(Store store, String cluster) {
        Optional<FiringAlert> own = EtcdAlerts.of(store.members(), now);
        return Stream.concat(
                        own.stream(),
                        store.list(Key.alertsPrefix(cluster)).entries().stream()
                                .map(entry -> store.read(entry, FiringAlert.class).value())
                                .sorted(Comparator.comparing(FiringAlert::since)))
                .toList();
    }

    private static boolean degraded(@Nullable Topology topology, @Nullable ClusterSpec spec) {
        return topology != null
                && spec != null
                && topology.effectiveRule().n() < spec.durability().synchronousStandbys();
    }

    private static Map<String, AppliedPool> applied(Store store, String cluster) {
        String prefix = Key.poolsPrefix(cluster);
        Map<String, AppliedPool> applied = new TreeMap<>();
        for (Store.RawEntry entry : store.list(prefix).entries()) {
            applied.put(
                    entry.path().substring(prefix.length()),
                    store.read(entry, AppliedPool.class).value());
        }
        return applied;
    }

    /** Returns the running health-monitors, by vantage and id. */
    private static Map<String, Map<String, Member>> monitors(Store store) {
        Map<String, Map<String, Member>> monitors = new TreeMap<>();
        for (Store.RawEntry entry : store.list(Key.monitorsPrefix()).entries()) {
            String[] parts = entry.path().substring(Key.monitorsPrefix().length()).split("/", 2);
            monitors.computeIfAbsent(parts[0], v -> new TreeMap<>())
                    .put(parts[parts.length - 1], store.read(entry, Member.class).value());
        }
        return monitors;
    }

    private static List<ClusterStatus.VantageLine> vantages(
            Map<String, Map<String, Member>> monitors, @Nullable ClusterSpec spec) {
        Map<String, List<String>> lines = new LinkedHashMap<>();
        if (spec != null) {
            spec.failover().vantages().forEach(v -> lines.put(v, List.of()));
        }
        monitors.forEach((v, alive) -> lines.put(v, List.copyOf(alive.keySet())));
        return lines.entrySet().stream()
                .map(e ->
                        new ClusterStatus.VantageLine(
                                e.getKey(), e.getValue(), anySigns(monitors.get(e.getKey()))))
                .toList();
    }

    private static @Nullable Boolean anySigns(@Nullable Map<String, Member> monitors) {
        return monitors == null
                ? null
                : monitors.values().stream().anyMatch(monitor -> monitor.publicKey() != null);
    }

    private static <T extends OperatorRequest> @Nullable T underWay(@Nullable T request) {
        return request == null || request.hasEnded() ? null : request;
    }

    private static <T> @Nullable T value(Store store, Key<T> key) {
        Optional<Versioned<T>> found = store.get(key);
        return found.isPresent() ? found.get().value() : null;
    }
}

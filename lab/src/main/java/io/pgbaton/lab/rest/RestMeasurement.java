package io.pgbaton.lab.rest;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SmallCluster;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures the resource usage of each component of an idle lab. */
public final class RestMeasurement {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * The time for which JVMs keep compiling after they start or get more work. A long-running
     * service is past that phase.
     */
    private static final Duration WARM_UP_TIME = Duration.ofMinutes(1);

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration WINDOW = Duration.ofMinutes(1);

    private final Lab lab;
    private final List<SmallCluster> additionalClusters;
    private final EtcdJsonClient etcd;
    private final HostGroups groups;

    /** The number of standbys, by cluster. */
    private final Map<String, Integer> standbys = new LinkedHashMap<>();

    /**
     * Creates the measurement.
     *
     * @param additionalClusters the clusters in addition to the lab's main one
     */
    public RestMeasurement(Lab lab, List<SmallCluster> additionalClusters) {
        this.lab = lab;
        this.additionalClusters = List.copyOf(additionalClusters);
        this.etcd = new EtcdJsonClient(lab);
        this.groups = new HostGroups(lab.run());
        standbys.put(LabClusterFile.CLUSTER, lab.nodes().size() - 1);
        additionalClusters.forEach(
                cluster -> standbys.put(cluster.name(), cluster.nodes().size() - 1));
    }

    /** Waits until the lab is idle, and then measures for a minute. */
    public IdleUsage take() {
        awaitRest();
        return takeAsItIs();
    }

    /** Measures for a minute, without waiting until all standbys are back. */
    public IdleUsage takeAsItIs() {
        pass(WARM_UP_TIME);
        lab.settle(SETTLE_TIMEOUT);
        List<Part> services = services();
        List<Part> parts = Stream.concat(services.stream(), servers().stream()).toList();
        Map<String, Long> epochs = epochs();
        List<Duration> before = parts.stream().map(Part::processorTime).toList();
        long begin = System.nanoTime();
        pass(WINDOW);
        List<Duration> after = parts.stream().map(Part::processorTime).toList();
        Duration window = Duration.ofNanos(System.nanoTime() - begin);
        List<Cost> costs = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            costs.add(parts.get(i).cost(after.get(i).minus(before.get(i)), window));
        }
        int own = services.size();
        costs.add(own, Cost.together("all of pgbaton", costs.subList(0, own)));
        return new IdleUsage(1 + additionalClusters.size(), costs, moved(epochs));
    }

    /**
     * Waits until every cluster is adopted, has all standbys as voters, and has no change in
     * progress.
     */
    private void awaitRest() {
        Map<String, Integer> busy = new LinkedHashMap<>(standbys);
        Await.until(
                () -> "these clusters to be idle: " + String.join(", ", busy.keySet()),
                TIMEOUT,
                POLL_INTERVAL,
                () -> {
                    busy.entrySet().removeIf(entry -> isSettled(entry.getKey(), entry.getValue()));
                    return busy.isEmpty();
                });
    }

    private boolean isSettled(String cluster, int voters) {
        return etcd.get(Key.topology(cluster))
                        .filter(topology -> topology.pending() == null)
                        .filter(topology -> topology.rule().voters().size() == voters)
                        .isPresent()
                && etcd.get(Key.recovery(cluster))
                        .filter(journal -> !journal.phase().terminal())
                        .isEmpty();
    }

    /** Returns each cluster's epoch, or 0 if it cannot be read from etcd. */
    private Map<String, Long> epochs() {
        Map<String, Long> epochs = new LinkedHashMap<>();
        for (String cluster : standbys.keySet()) {
            epochs.put(
                    cluster,
                    etcd.get(Key.topology(cluster))
                            .map(topology -> topology.epoch().number())
                            .orElse(0L));
        }
        return epochs;
    }

    private List<String> moved(Map<String, Long> before) {
        Map<String, Long> now = epochs();
        return before.entrySet().stream()
                .filter(epoch -> !now.entrySet().contains(epoch))
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<Part> services() {
        Map<String, List<String>> hosts = new LinkedHashMap<>();
        for (LabPlan.Service service : lab.plan().services()) {
            hosts.computeIfAbsent(service.kind().module(), kind -> new ArrayList<>())
                    .add(service.kind().serverName(service.instance()));
        }
        return hosts.entrySet().stream()
                .map(kind -> part(kind.getKey(), kind.getValue().stream()))
                .toList();
    }

    private List<Part> servers() {
        Stream<PostgresServer> nodes =
                Stream.concat(
                        lab.nodes().stream(),
                        additionalClusters.stream().flatMap(cluster -> cluster.nodes().stream()));
        return List.of(
                part("etcd", lab.plan().etcdNames().stream()),
                part("Kafka", lab.hosts().stream().filter(host -> host.startsWith("kafka"))),
                part("PostgreSQL", nodes.map(PostgresServer::host)),
                part(
                        "PgBouncer",
                        Stream.concat(
                                        Stream.of(lab.pgbouncer()),
                                        additionalClusters.stream().map(SmallCluster::pool))
                                .map(PgBouncerServer::host)));
    }

    private Part part(String name, Stream<String> hosts) {
        return new Part(name, hosts.map(groups::cgroup).toList());
    }

    private static void pass(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabFailure("interrupted while measuring", "Run it again.", e);
        }
    }
}

package io.pgbaton.lab.rest;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SmallCluster;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.HostGroups;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Kills the primaries of all clusters at once. */
public final class FleetFailover {

    /** The fleet budget lets a tenth of the clusters fail over each minute. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private FleetFailover() {}

    /**
     * @param slowest the duration of the slowest failover
     * @param afterwards the resource usage while the old primaries are still down
     */
    public record Result(Duration slowest, IdleUsage afterwards) {}

    /**
     * Returns the time from the first kill until the last new primary was sealed.
     *
     * @param further the clusters in addition to the lab's main one
     */
    public static Duration slowest(Lab lab, List<SmallCluster> further) {
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        Map<String, String> oldPrimaries = new TreeMap<>();
        Stream.concat(Stream.of(LabClusterFile.CLUSTER), further.stream().map(SmallCluster::name))
                .forEach(cluster ->
                        oldPrimaries.put(
                                cluster, etcd.get(Key.topology(cluster)).orElseThrow().primary()));
        HostGroups groups = new HostGroups(lab.run());
        Instant killed = Instant.now();
        oldPrimaries.values().forEach(node -> groups.host(node).kill());
        Map<String, Duration> took = new TreeMap<>();
        oldPrimaries.forEach((cluster, old) -> {
            Await.until(
                    cluster + " to fail over",
                    TIMEOUT,
                    POLL_INTERVAL,
                    () ->
                            etcd.get(Key.topology(cluster))
                                    .filter(now -> !now.primary().equals(old))
                                    .isPresent());
            Topology sealed = etcd.get(Key.topology(cluster)).orElseThrow();
            took.put(cluster, Duration.between(killed, sealed.since()));
        });
        return Collections.max(took.values());
    }
}

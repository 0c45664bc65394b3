package io.pgbaton.lab.cluster;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import java.time.Duration;

/** Migrates the lab's cluster between Patroni and pgbaton with the {@code pgbaton} command. */
public record LabMigration(Lab lab) {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    /** Runs {@code migrate from-patroni}, and returns its output. */
    public String fromPatroni() {
        return LabAdoption.cli(
                lab,
                "migrate",
                "from-patroni",
                "--wait=90s",
                "-f",
                LabClusterFile.writeForMigration(lab).toString());
    }

    /** Runs {@code migrate to-patroni}, and returns its output. */
    public String toPatroni() {
        return LabAdoption.cli(lab, "migrate", "to-patroni", "--wait=90s");
    }

    /**
     * Waits until all standbys stream from the recorded primary, and at least this many of them are
     * voters.
     */
    public void awaitReplication(int voters) {
        ClusterInspector inspector = new ClusterInspector(lab.nodes());
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        Await.until(
                "all standbys to stream, with synchronous replication",
                TIMEOUT,
                Duration.ofMillis(250),
                () ->
                        etcd.get(Key.topology(LabClusterFile.CLUSTER))
                                .filter(topology ->
                                        topology.pending() == null
                                                && topology.rule().synchronous()
                                                && topology.rule().voters().size() >= voters)
                                .filter(topology ->
                                        inspector.streamingFrom(lab.node(topology.primary()))
                                                == lab.nodes().size() - 1)
                                .isPresent());
    }
}

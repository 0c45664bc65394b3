package io.pgbaton.lab.chaos;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.HostState;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the cluster is fully healthy, which is the starting state of every round. Inspects
 * the hosts, etcd and the nodes directly, without relying on pgbaton's reports.
 */
final class ClusterHealth {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Lab lab;
    private final EtcdJsonClient etcd;

    ClusterHealth(Lab lab, EtcdJsonClient etcd) {
        this.lab = lab;
        this.etcd = etcd;
    }

    /**
     * Waits until the cluster is fully healthy.
     *
     * @throws LabFailure on timeout; the message names the unmet condition
     */
    void await() {
        String[] missing = {"nothing"};
        try {
            Await.until(
                    "the cluster to be healthy",
                    lab.plan().rejoinTimeout(),
                    POLL_INTERVAL,
                    () -> {
                        missing[0] = missing().orElse("nothing");
                        return missing[0].equals("nothing");
                    });
        } catch (LabFailure e) {
            throw new LabFailure(e.what() + ": " + missing[0] + stoppedNodes(), e.advice(), e);
        }
    }

    /** Returns the end of each stopped node's log, which shows whether it needs a base backup. */
    private String stoppedNodes() {
        return lab.plan().nodeNames().stream()
                .filter(node -> lab.pid(node).isEmpty())
                .map(node -> "; %s is stopped: %s".formatted(node, endOfLog(node)))
                .collect(Collectors.joining());
    }

    private String endOfLog(String node) {
        return Commands.run("tail", "-n", "2", lab.run().log(node).toString())
                .strip()
                .replace('\n', ' ');
    }

    /** Returns the first unmet condition, or empty if the cluster is fully healthy. */
    Optional<String> missing() {
        for (String host : lab.hosts()) {
            if (lab.state(host) != HostState.UP) {
                return Optional.of(host + " is " + lab.state(host));
            }
        }
        Optional<Topology> known = etcd.get(Key.topology(LabClusterFile.CLUSTER));
        if (known.isEmpty()) {
            return Optional.of("cannot read the topology from etcd");
        }
        Topology topology = known.get();
        Optional<Member> decider = etcd.get(Key.decider(LabClusterFile.CLUSTER));
        if (decider.isEmpty()) {
            return Optional.of("no coordinator is the decider");
        }
        Optional<Journal> open =
                etcd.get(Key.recovery(LabClusterFile.CLUSTER)).filter(j -> !j.phase().terminal());
        if (open.isPresent()) {
            return Optional.of(
                    "the journal of epoch %s is %s"
                            .formatted(open.get().epoch(), open.get().phase()));
        }
        if (topology.pending() != null
                || topology.rule().voters().size() != lab.nodes().size() - 1
                || topology.rule().n() != LabClusterFile.synchronousStandbys(lab)) {
            return Optional.of(
                    "the quorum rule is %s, pending %s"
                            .formatted(topology.rule(), topology.pending()));
        }
        return nodes(topology);
    }

    private Optional<String> nodes(Topology topology) {
        ClusterInspector inspector = new ClusterInspector(lab.nodes());
        List<String> writable = inspector.writable().stream().map(PostgresServer::name).toList();
        if (!writable.equals(List.of(topology.primary()))) {
            return Optional.of(
                    "writable: %s; the topology's primary: %s"
                            .formatted(writable, topology.primary()));
        }
        Set<String> streaming = streaming(lab.node(topology.primary()));
        if (!streaming.containsAll(topology.rule().voters())) {
            return Optional.of("only %s stream from %s".formatted(streaming, topology.primary()));
        }
        return lab.nodes().stream()
                .filter(node -> !inspector.hasItsData(node))
                .map(node -> node.name() + " does not respond, or has no data directory")
                .findFirst();
    }

    private static Set<String> streaming(PostgresServer primary) {
        Set<String> names = new HashSet<>();
        try (Connection connection = primary.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT application_name FROM pg_stat_replication"
                                        + " WHERE state = 'streaming'")) {
            while (row.next()) {
                names.add(row.getString(1));
            }
        } catch (SQLException e) {
            // If the primary cannot be queried, assume that no standby is streaming.
        }
        return names;
    }
}

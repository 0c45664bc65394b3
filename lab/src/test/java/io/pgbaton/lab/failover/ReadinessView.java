package io.pgbaton.lab.failover;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.List;

/**
 * Reads the failover readiness of a lab's cluster as an operator sees it: in dry runs, the status
 * and alerts.
 */
record ReadinessView(SharedLab cluster) {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    PostgresServer primary() {
        return cluster.lab().node(cluster.topology().primary());
    }

    List<String> standbys() {
        String primary = cluster.topology().primary();
        return cluster.lab().nodes().stream()
                .map(PostgresServer::name)
                .filter(name -> !name.equals(primary))
                .toList();
    }

    /** Returns the path of a file in a node's data directory. */
    String data(String node, String file) {
        return cluster.lab().run().of(node).resolve("data").resolve(file).toString();
    }

    /** Returns the output of a switchover dry run, which must succeed. */
    String dryRun(String to) {
        return LabAdoption.cli(cluster.lab(), "switchover", "--dry-run", "--to", to);
    }

    /** Returns the output of a switchover dry run that fails, or "not refused" if it succeeds. */
    String refusal(String to) {
        try {
            dryRun(to);
            return "not refused";
        } catch (LabFailure e) {
            return e.advice();
        }
    }

    /** Returns the output of {@code pgbaton status} as one line, regardless of the exit status. */
    String status() {
        try {
            return LabAdoption.cli(cluster.lab(), "status").replaceAll("\\s+", " ");
        } catch (LabFailure e) {
            return e.advice().replaceAll("\\s+", " ");
        }
    }

    /** Returns the text of the not-ready alert, or an empty string if it is not firing. */
    String alert() {
        return cluster.etcd()
                .get(Key.alert(LabClusterFile.CLUSTER, "not-ready", LabClusterFile.CLUSTER))
                .map(FiringAlert::text)
                .orElse("");
    }

    void awaitAlert(String part) {
        Await.until("an alert that says " + part, TIMEOUT, () -> alert().contains(part));
    }

    void awaitNoAlert() {
        Await.until("the end of the alert", TIMEOUT, () -> alert().isEmpty());
    }
}

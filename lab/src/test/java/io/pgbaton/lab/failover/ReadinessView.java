package io.pgbaton.lab.failover;

import io.pgbaton.cluster.domain.StandingAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.List;

/** What an operator sees of the readiness of a lab's cluster. */
record ReadinessView(SharedLab cluster) {

    static final Duration SOON = Duration.ofSeconds(60);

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

    /** The path of a file in a node's data directory. */
    String data(String node, String file) {
        return cluster.lab().run().of(node).resolve("data").resolve(file).toString();
    }

    /** What the dry run of a switchover prints, which has to pass. */
    String dryRun(String to) {
        return LabAdoption.cli(cluster.lab(), "switchover", "--dry-run", "--to", to);
    }

    /** What it prints where it fails. */
    String refusal(String to) {
        try {
            dryRun(to);
            return "not refused";
        } catch (LabFailure e) {
            return e.advice();
        }
    }

    /** What {@code pgbaton status} prints, in one line, whatever its exit status. */
    String status() {
        try {
            return LabAdoption.cli(cluster.lab(), "status").replaceAll("\\s+", " ");
        } catch (LabFailure e) {
            return e.advice().replaceAll("\\s+", " ");
        }
    }

    /** The text of the alert not-ready; empty while it is not firing. */
    String alert() {
        return cluster.etcd()
                .get(Key.alert(LabClusterFile.CLUSTER, "not-ready", LabClusterFile.CLUSTER))
                .map(StandingAlert::text)
                .orElse("");
    }

    void awaitAlert(String part) {
        Await.until("an alert that says " + part, SOON, () -> alert().contains(part));
    }

    void awaitNoAlert() {
        Await.until("the end of the alert", SOON, () -> alert().isEmpty());
    }
}

package io.pgbaton.lab.identity;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Helper methods for the tests that change node addresses in a lab's cluster. */
record AddressLab(AdoptedLab cluster) {

    static final Duration TIMEOUT = Duration.ofSeconds(90);
    static final String UNIDENTIFIED = "unidentified-server";

    /** Returns the cluster file with one node at another host. */
    String fileWith(String node, String host) {
        Lab lab = cluster.lab();
        try {
            return Files.readString(LabClusterFile.write(lab, "0s"))
                    .replace("host: " + lab.node(node).address() + ",", "host: " + host + ",");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs {@code pgbaton apply}; throws {@link LabFailure} unless it exits with 0. */
    String apply(String yaml, String... options) {
        Path file = cluster.lab().run().folder().resolve("changed.yaml");
        RunFolder.writeAtomically(file, yaml);
        return LabAdoption.cli(
                cluster.lab(),
                Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** Returns the output of an {@code apply} that must be refused. */
    String refusal(String yaml, String... options) {
        return catchThrowableOfType(LabFailure.class, () -> apply(yaml, options)).getMessage();
    }

    /** Stores a file without the checks of {@code apply}. */
    void storeUnchecked(String yaml) {
        cluster.etcd()
                .put(
                        Key.spec(LabClusterFile.CLUSTER),
                        new StoredSpec(yaml, "a test", Instant.now()));
    }

    String awaitAlert(String alert, String node) {
        Await.until("the alert " + alert, TIMEOUT, () -> alert(alert, node).isPresent());
        return alert(alert, node).orElseThrow().text();
    }

    void awaitResolved(String alert, String node) {
        Await.until("the end of " + alert, TIMEOUT, () -> alert(alert, node).isEmpty());
    }

    private Optional<FiringAlert> alert(String alert, String node) {
        return cluster.etcd().get(Key.alert(LabClusterFile.CLUSTER, alert, node));
    }

    /** Waits until a server is recorded for a node at this host and socket, and returns it. */
    NodeIdentity awaitIdentified(String node, String host, String socket) {
        Await.until(
                node + " to be identified at " + host,
                TIMEOUT,
                () ->
                        identity(node)
                                .filter(known -> known.host().equals(host))
                                .map(NodeIdentity::server)
                                .filter(server -> server.socket().equals(socket + " 5432"))
                                .isPresent());
        return identity(node).orElseThrow();
    }

    void awaitAllIdentified() {
        cluster.lab()
                .nodes()
                .forEach(node -> awaitIdentified(node.name(), node.address(), node.address()));
    }

    private Optional<NodeIdentity> identity(String node) {
        return cluster.etcd()
                .get(Key.identities(LabClusterFile.CLUSTER))
                .map(all -> all.nodes().get(node));
    }

    /** Returns the nodes that any epoch has marked for re-cloning. */
    List<String> toReclone() {
        return cluster
                .etcd()
                .below(Key.epochsPrefix(LabClusterFile.CLUSTER), EpochRecord.class)
                .stream()
                .flatMap(epoch -> epoch.toReclone().stream())
                .toList();
    }
}

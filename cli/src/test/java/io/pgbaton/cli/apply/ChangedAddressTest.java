package io.pgbaton.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.IdentityOverride;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code apply} on a host without password files, where every connection is refused. */
class ChangedAddressTest {

    private static final String TYPO = Samples.YAML.replace("127.0.0.12", "127.0.0.120");

    @TempDir Path directory;

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void anAdoptedCluster() {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW))
                .put(Key.topology("orders"), Samples.topology());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--dry-run", "--wait=0s"})
    void I16_shouldRefuseAnAddressWhereNothingListens(String option) throws IOException {
        // When
        int exit = apply(TYPO, option);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .contains("cannot connect to pg2 (127.0.0.120:5432)", "--trust pg2");
        assertThat(stored()).isEqualTo(Samples.YAML);
    }

    @Test
    void shouldStoreANewNodeThatDoesNotRunYet() throws IOException {
        // When
        int exit =
                apply(
                        Samples.YAML.replace(
                                "  credentials:\n    control",
                                "    - { name: pg4, host: 127.0.0.14 }\n  credentials:\n    control"));

        // Then
        assertThat(exit).isZero();
        assertThat(console.err()).contains("cannot connect to the new node pg4");
        assertThat(stored()).contains("pg4");
    }

    @Test
    void shouldWaitForTheCoordinatorIfThisHostCannotCheck() throws IOException {
        // Given
        console.clusterDialer =
                (address, _, _) -> {
                    throw new NodeException(
                            NodeException.Kind.SILENT, null, address + ": no route");
                };
        console.store.put(
                Key.identities("orders"),
                KnownServers.atDeclaredAddresses(
                        ClusterSpecReader.readStored(Samples.YAML), CommandConsole.NOW));

        // When
        int unidentified = apply(TYPO);
        String other = Samples.YAML.replace("127.0.0.12", "127.0.0.121");
        console.whileWaiting =
                () ->
                        console.store.put(
                                Key.identities("orders"),
                                KnownServers.atDeclaredAddresses(
                                        ClusterSpecReader.readStored(other), CommandConsole.NOW));
        int identified = apply(other);

        // Then
        assertThat(List.of(unidentified, identified)).containsExactly(1, 0);
        assertThat(console.err()).contains("was not checked", "still uses the previous address");
    }

    @Test
    void shouldListAnApplyAHoldAndAReleaseInTheAuditLog() throws IOException {
        // Given
        apply(TYPO, "--trust", "pg2", "--reason", "new rack", "--author", "bob");
        console.run("hold", "--reason", "disk swap", "--author", "ann");
        console.run("release", "--reason", "disk replaced", "--author", "eve");

        // When
        int exit = console.run("audit", "--since", "1h", "--limit", "3");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .containsPattern("apply +bob +self-declared +succeeded +new rack +~ nodes.pg2.host")
                .containsPattern("hold +ann +self-declared +succeeded +disk swap")
                .containsPattern("release +eve +self-declared +succeeded +disk replaced");
    }

    @Test
    void shouldListARefusedAndAnUnchangedApplyButNoDryRun() throws IOException {
        // When
        apply(TYPO, "--dry-run");
        apply(TYPO);
        apply(Samples.YAML);

        // Then
        assertThat(new AuditLog(console.store, "orders").list(CommandConsole.NOW, 10))
                .extracting(OperationRecord::result)
                .containsExactly(OperationResult.REFUSED, OperationResult.UNCHANGED);
    }

    @Test
    void shouldRecordAnOverride() throws IOException {
        // When
        int exit = apply(TYPO, "--trust", "pg2", "--reason", "new rack", "--author", "bob");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out()).contains("nodes.pg2.host: 127.0.0.12 -> 127.0.0.120");
        ClusterSnapshot snapshot = ClusterSnapshot.read(console.store, "orders");
        assertThat(snapshot.values(Key.overridesPrefix("orders"), IdentityOverride.class))
                .containsExactly(
                        new IdentityOverride(
                                "pg2", "127.0.0.120:5432", "bob", "new rack", CommandConsole.NOW));
        assertThat(
                        snapshot.effectiveSpec(snapshot.declaredFile().read().orElseThrow())
                                .nodeOrThrow("pg2")
                                .host())
                .isEqualTo("127.0.0.120");
    }

    @Test
    void shouldRefuseAnOverrideWithoutAReasonOrForAnUnknownNode() throws IOException {
        assertThat(apply(TYPO, "--trust", "pg2")).isEqualTo(2);
        assertThat(apply(TYPO, "--trust", "pg9", "--reason", "x")).isEqualTo(1);
        assertThat(console.err()).contains("must be given together", "its nodes are pg1, pg2, pg3");
        assertThat(stored()).isEqualTo(Samples.YAML);
    }

    @Test
    void shouldRefuseToChangeTheEngineInEitherDirection() throws IOException {
        // Given
        String patroni =
                """
                apiVersion: pgbaton.io/v1
                kind: Cluster
                metadata: { name: orders }
                spec:
                  engine: patroni
                  credentials: { monitor: { user: pgbaton_monitor, passwordFile: /run/monitor } }
                """;

        // When
        int toPatroni = apply(patroni);
        console.store.put(Key.spec("orders"), new StoredSpec(patroni, "ann", CommandConsole.NOW));
        int toStreaming = apply(Samples.YAML);

        // Then
        assertThat(List.of(toPatroni, toStreaming)).containsOnly(1);
        assertThat(console.err()).contains("keep engine: streaming", "keep engine: patroni");
        assertThat(stored()).isEqualTo(patroni);
    }

    private String stored() {
        return DeclaredFile.of(console.store, "orders").current().orElseThrow().yaml();
    }

    private int apply(String yaml, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.yaml"), yaml);
        return console.run(
                Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }
}

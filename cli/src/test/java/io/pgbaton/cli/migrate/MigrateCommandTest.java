package io.pgbaton.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PatroniMembers;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.MigrationRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrateCommandTest {

    private static final String PATRONI =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: patroni
              credentials:
                monitor: { user: mon, passwordFile: /secrets/monitor, options: { sslmode: require } }
              failover: { vantages: [x, y, z] }
            """;
    private static final Key<MigrationRequest> REQUEST = MigrationRequest.key("orders");
    private static final List<ClusterSpec.Node> MEMBERS =
            List.of(
                    new ClusterSpec.Node("pg1", "db1", 5432, "default", 100, true),
                    new ClusterSpec.Node("pg2", "db2", 5433, "default", 100, true),
                    new ClusterSpec.Node("pg3", "db3", 5432, "default", 100, false));

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aPatroniCluster() {
        console.store
                .put(Key.file("orders"), new StoredSpec(PATRONI, "ann", CommandConsole.NOW))
                .put(Key.members("orders"), new PatroniMembers(MEMBERS))
                .put(Key.topology("orders"), Samples.topology());
    }

    @Test
    void shouldDeriveAClusterFileFromPatronisMembers() {
        // Given
        console.whileWaiting =
                () ->
                        console.store.put(
                                REQUEST,
                                Objects.requireNonNull(console.store.value(REQUEST))
                                        .answered(
                                                new MigrationRequest.Report(List.of(), List.of())));

        // When
        int exit = console.run("migrate", "from-patroni", "--dry-run");

        // Then
        assertThat(exit).as(console.err()).isZero();
        ClusterSpec derived =
                ClusterSpecReader.read(
                        console.out().substring(console.out().indexOf("apiVersion")), "output");
        assertThat(derived.nodes()).isEqualTo(MEMBERS);
        assertThat(derived.failover().vantages()).containsExactly("x", "y", "z");
        assertThat(derived.credentials().control())
                .isEqualTo(
                        new ClusterSpec.Role(
                                "pgbaton",
                                Path.of("/secrets/control"),
                                derived.credentials().monitor().encryption()));
    }

    @Test
    void shouldRefuseAPatroniThatUsesAnotherStore() {
        // Given
        console.store.delete(Key.topology("orders"));

        // When, Then
        assertThat(console.run("migrate", "from-patroni", "--dry-run")).isEqualTo(1);
        assertThat(console.err()).contains("a separate etcd, Consul", "not supported");
    }

    @Test
    void shouldWithdrawARequestThatNoCoordinatorAnswers() {
        assertThat(console.run("migrate", "from-patroni")).isEqualTo(1);
        assertThat(console.err()).contains("no coordinator answered");
        assertThat(console.store.value(REQUEST)).isNull();
    }

    @Test
    void shouldFollowARunningMigrationAndKeepApplyFromInterfering(@TempDir Path directory)
            throws IOException {
        // Given
        console.store.put(
                Migration.key("orders"),
                new Migration(
                        ClusterSpec.Engine.STREAMING,
                        Migration.Phase.GUARDED,
                        false,
                        "stop Patroni on pg3",
                        "ann",
                        PATRONI,
                        Samples.YAML,
                        new Migration.Origin("1", Epoch.FIRST, Map.of())));
        Path file = Files.writeString(directory.resolve("cluster.yaml"), PATRONI);

        // When, Then
        assertThat(console.run("migrate", "from-patroni", "--wait=0s")).isEqualTo(3);
        assertThat(console.out()).contains("no automatic failover");
        assertThat(console.run("apply", "-f", file.toString())).isEqualTo(1);
        assertThat(console.err()).contains("stop Patroni on pg3", "a migration is in progress");
        assertThat(console.store.value(REQUEST)).isNull();
    }
}

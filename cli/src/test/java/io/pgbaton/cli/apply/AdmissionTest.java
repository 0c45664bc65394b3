package io.pgbaton.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests cluster files that are valid in isolation but conflict with what is already stored in etcd.
 */
class AdmissionTest {

    @TempDir Path directory;

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void anAdoptedCluster() {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW))
                .put(Key.topology("orders"), Samples.topology());
    }

    @Test
    void shouldRefuseTheServersOfAnotherCluster() throws IOException {
        // When
        int exit = apply(Samples.YAML.replace("name: orders", "name: order"));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .startsWith(
                        """
                        pgbaton: cluster order was not stored, because it conflicts with other clusters:
                          pg1 (127.0.0.11:5432) is already node pg1 of cluster orders; correct the address or metadata.name
                          pg2 (127.0.0.12:5432) is already node pg2 of cluster orders; correct the address or metadata.name
                        """);
        assertThat(console.store.get(Key.spec("order"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.21:6432, orders, /etc/b.ini, database orders is already routed by cluster orders (pool rw)",
        "127.0.0.22:6432, users, /etc/pgbouncer/pgbaton.ini, fragment file /etc/pgbouncer/pgbaton.ini is already used by cluster orders (pool rw)"
    })
    void shouldRefuseAPoolThatAnotherClusterManages(
            String admin, String database, String fragment, String reason) throws IOException {
        // When
        int exit = apply(other(admin, database, fragment));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("pool rw: " + reason);
    }

    /**
     * A pgpool writes to a single primary, so clusters cannot share it even with different database
     * names.
     */
    @Test
    void shouldRefuseAPgpoolThatAnotherClusterManages() throws IOException {
        // Given
        String pgpool =
                other("127.0.0.22:9898", "users", "/etc/b.ini")
                        .replace("type: pgbouncer", "type: pgpool")
                        .replaceAll("\\n *fragment: .*", "");
        apply(pgpool);

        // When
        int exit =
                apply(
                        pgpool.replace("name: users", "name: bills")
                                .replace("[users]", "[bills]")
                                .replace("127.0.1.", "127.0.2."));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .contains("this pgpool is already managed by cluster users (pool rw)");
    }

    @Test
    void shouldAcceptAnotherDatabaseOfAPoolThatTwoClustersShare() throws IOException {
        // When
        int exit = apply(other("127.0.0.21:6432", "users", "/etc/pgbouncer/users.ini"));

        // Then
        assertThat(exit).isZero();
        assertThat(console.store.get(Key.spec("users"))).isPresent();
    }

    @Test
    void shouldRefuseSwappedAddresses() throws IOException {
        // Given
        String exchanged =
                Samples.YAML
                        .replace("127.0.0.11", "127.0.0.x")
                        .replace("127.0.0.12", "127.0.0.11")
                        .replace("127.0.0.x", "127.0.0.12");

        // When
        int exit = apply(exchanged);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        """
                        pgbaton: cluster orders is left as it is, because the file's address changes are not allowed:
                          pg1 would move to 127.0.0.12:5432, which is currently the address of pg2; move one node at a time, and apply the file after each move
                          pg2 would move to 127.0.0.11:5432, which is currently the address of pg1; move one node at a time, and apply the file after each move
                        """);
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value().yaml())
                .isEqualTo(Samples.YAML);
    }

    @Test
    void shouldWarnIfTheRunningVantagesAreNotAMajority() throws IOException {
        // Given
        console.store.put(
                Key.monitor("a", "m1"), new Member("m1", "127.0.0.51:8081", CommandConsole.NOW));

        // When
        int exit = apply(Samples.YAML);

        // Then
        assertThat(exit).isZero();
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: health-monitors are running at a of the vantages a, b, c; an automatic"
                                + " failover requires 2 vantages to agree\n");
    }

    @Test
    void shouldNotWarnIfOnlyOneOfThreeVantagesIsMissing() throws IOException {
        // Given
        console.store
                .put(
                        Key.monitor("a", "m1"),
                        new Member("m1", "127.0.0.51:8081", CommandConsole.NOW))
                .put(
                        Key.monitor("c", "m3"),
                        new Member("m3", "127.0.0.53:8081", CommandConsole.NOW));

        // When
        int exit = apply(Samples.YAML);

        // Then
        assertThat(exit).isZero();
        assertThat(console.err()).isEmpty();
    }

    private static String other(String admin, String database, String fragment) {
        return Samples.YAML
                .replace("name: orders", "name: users")
                .replaceAll("127\\.0\\.0\\.(1[123])", "127.0.1.$1")
                .replace("127.0.0.21:6432", admin)
                .replace("[orders]", "[" + database + "]")
                .replace("/etc/pgbouncer/pgbaton.ini", fragment);
    }

    private int apply(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.yaml"), yaml);
        return console.run("apply", "-f", file.toString(), "--wait", "0s");
    }
}

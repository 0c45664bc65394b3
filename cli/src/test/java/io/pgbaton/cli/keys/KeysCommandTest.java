package io.pgbaton.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.RestoredKeysFlag;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.access.ApiTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeysCommandTest {

    private static final StoredSpec SPEC = new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW);

    @TempDir Path directory;

    private final CommandConsole before = new CommandConsole();
    private final CommandConsole after = new CommandConsole();

    @Test
    void shouldRestoreSavedKeysAndWarnThatTheyMayBeOutdated() throws IOException {
        // Given
        String file = saved();

        // When
        int exit = after.run("keys", "restore", file, "--author", "ann");

        // Then
        assertThat(exit).isZero();
        assertThat(after.out())
                .isEqualTo(
                        """
                        2 keys restored, as saved at 2026-11-21T13:00:00Z
                        failover is disabled for orders until you run: pgbaton apply -f FILE --recover orders
                        """);
        assertThat(after.store.get(Key.spec("orders")).orElseThrow().value()).isEqualTo(SPEC);
        assertThat(after.store.get(Key.topology("orders")).orElseThrow().value())
                .isEqualTo(Samples.topology());
        assertThat(after.store.get(Key.putBack("orders")).orElseThrow().value())
                .isEqualTo(new RestoredKeysFlag("ann", CommandConsole.NOW, CommandConsole.NOW));
    }

    @Test
    void shouldRestrictTheFileToItsOwnerAndOmitTheDeciderKey() throws IOException {
        // When
        Path file = Path.of(saved());

        // Then
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file)).doesNotContain("decider");
    }

    @Test
    void shouldRestoreTheAuditLogButNoToken() throws IOException {
        // Given
        before.run("tokens", "add", "ci", "--role", "admin", "--all-clusters");
        String file = saved();

        // When
        after.run("keys", "restore", file, "--reason", "etcd was lost");

        // Then
        assertThat(new ApiTokens(after.store).list()).isEmpty();
        assertThat(after.run("audit", "--global")).isZero();
        assertThat(after.out())
                .contains("token-add")
                .containsPattern("keys-restore .* etcd was lost");
    }

    @Test
    void shouldNotReplaceAFile() throws IOException {
        // Given
        String file = saved();

        // When
        int exit = before.run("keys", "save", file);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(before.err())
                .isEqualTo("pgbaton: " + file + " already exists; specify a new file\n");
    }

    @Test
    void shouldNotReplaceKeysUnlessAsked() throws IOException {
        // Given
        String file = saved();
        after.store.put(Key.topology("orders"), Samples.adopted());

        // When
        int refused = after.run("keys", "restore", file);

        // Then
        assertThat(refused).isEqualTo(1);
        assertThat(after.err())
                .contains("etcd already has 1 of these keys")
                .contains("--overwrite");
        assertThat(after.store.get(Key.spec("orders"))).isEmpty();
        assertThat(after.run("keys", "restore", file, "--overwrite")).isZero();
        assertThat(after.store.get(Key.topology("orders")).orElseThrow().value())
                .isEqualTo(Samples.topology());
    }

    /** The decider would otherwise keep acting on state that it read before the restore. */
    @Test
    void shouldEndTheTermOfTheCurrentDecider() throws IOException {
        // Given
        String file = saved();
        after.store.put(
                Key.decider("orders"), new Member("fc-2", "127.0.0.62:8082", CommandConsole.NOW));

        // When
        int exit = after.run("keys", "restore", file);

        // Then
        assertThat(exit).isZero();
        assertThat(after.store.get(Key.decider("orders"))).isEmpty();
    }

    @Test
    void shouldRejectAFileWithKeysThatAreNeverSaved() throws IOException {
        // Given
        Path file = Path.of(saved());
        Files.writeString(
                file, Files.readString(file).replace("orders/topology", "orders/decider"));

        // When
        int exit = after.run("keys", "restore", file.toString());

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(after.err()).contains("contains a key that pgbaton keys save never writes");
        assertThat(after.store.list(Key.ROOT).entries()).isEmpty();
    }

    @Test
    void shouldRejectAFileThatKeysSaveDidNotWrite() throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("other"), "{}");

        // When
        int exit = after.run("keys", "restore", file.toString());

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(after.err()).contains("was not written by this version's pgbaton keys save");
    }

    private String saved() {
        before.store
                .put(Key.spec("orders"), SPEC)
                .put(Key.topology("orders"), Samples.topology())
                .put(
                        Key.decider("orders"),
                        new Member("fc-1", "127.0.0.61:8082", CommandConsole.NOW));
        String file = directory.resolve("keys.json").toString();
        assertThat(before.run("keys", "save", file)).isZero();
        return file;
    }
}

package io.pgbaton.cli.receivers;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.receivers.Delivery;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReceiversCommandTest {

    private static final String YAML =
            """
            apiVersion: pgbaton.io/v1
            kind: Receiver
            metadata: { name: chat }
            spec: { format: slack, urlFile: /etc/pgbaton/chat.url }
            """;

    @TempDir Path directory;

    private final CommandConsole console = new CommandConsole();

    @Test
    void shouldDeclareAReceiver() throws IOException {
        // When
        int exit = console.run("apply", "-f", file(YAML), "--author", "ann");

        // Then
        assertThat(exit).isZero();
        assertThat(console.store.get(ReceiverKeys.declared("chat")).orElseThrow().value())
                .isEqualTo(new StoredSpec(YAML, "ann", CommandConsole.NOW));
        assertThat(console.out())
                .startsWith("receiver chat stored; a gateway now sends alerts to it");
    }

    @Test
    void shouldStoreNothingInADryRunOrForABrokenFile() throws IOException {
        // When
        int dry = console.run("apply", "-f", file(YAML), "--dry-run");
        int broken = console.run("apply", "-f", file(YAML.replace("urlFile", "urlfile")));

        // Then
        assertThat(dry).isZero();
        assertThat(broken).isEqualTo(1);
        assertThat(console.out()).isEqualTo("receiver chat would be stored\n");
        assertThat(console.err()).contains("spec.urlfile: unknown key; did you mean urlFile?");
        assertThat(console.store.get(ReceiverKeys.declared("chat"))).isEmpty();
    }

    @Test
    void shouldShowTheDeliveryStatus() {
        // Given
        declared();
        console.store.put(
                ReceiverKeys.delivery("chat"),
                new Delivery(CommandConsole.NOW, "example.com hangs"));

        // When
        int exit = console.run("receivers");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .isEqualTo(
                        """
                        RECEIVER  FORMAT  CLUSTERS  STATE
                        chat      slack   all       FAILING since 2026-11-21 13:00:00Z: example.com hangs
                        """);
    }

    @Test
    void shouldRemoveAReceiver() {
        // Given
        declared();

        // When
        int exit = console.run("receivers", "remove", "chat");
        int again = console.run("receivers", "remove", "chat");

        // Then
        assertThat(exit).isZero();
        assertThat(again).isEqualTo(1);
        assertThat(console.out()).isEqualTo("receiver chat was removed\n");
        assertThat(console.err())
                .isEqualTo("pgbaton: there is no receiver chat; known receivers: none\n");
    }

    private void declared() {
        console.store.put(
                ReceiverKeys.declared("chat"), new StoredSpec(YAML, "ann", CommandConsole.NOW));
    }

    private String file(String yaml) throws IOException {
        return Files.writeString(directory.resolve("chat.yaml"), yaml).toString();
    }
}

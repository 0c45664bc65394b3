package io.pgbaton.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Consent;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code pgbaton apply --recover}, which is used when etcd has lost state that the nodes
 * still have.
 */
class RecoveryConsentTest {

    @TempDir Path directory;

    private final CommandConsole console = new CommandConsole();

    @Test
    void shouldStoreTheConsentAndWaitForALaterEpoch() throws IOException {
        // Given
        behind();
        QuorumRule rule = Samples.rule(7, "pg2", 1, "pg3");
        Topology next =
                new Topology(rule.epoch(), "pg2", rule, null, 2, CommandConsole.NOW, "went on");
        console.whileWaiting = () -> console.store.put(Key.topology("orders"), next);

        // When
        int exit = console.run(apply("--recover", "orders", "--author", "ann"));

        // Then
        assertThat(exit).isZero();
        assertThat(console.store.get(Key.consent("orders")).orElseThrow().value())
                .isEqualTo(new Consent("ann", CommandConsole.NOW));
        assertThat(console.out()).endsWith("adopted: epoch 7, primary pg2, ANY 1 (\"pg3\")\n");
    }

    @Test
    void shouldNotAcceptAnotherClustersNameAsConsent() throws IOException {
        // Given
        behind();

        // When
        int exit = console.run(apply("--recover", "order"));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: --recover names order, but the file declares orders; nothing was changed\n");
        assertThat(console.store.get(Key.consent("orders"))).isEmpty();
    }

    @Test
    void shouldNotRecoverIfNothingIsLost() throws IOException {
        // Given
        console.store.put(Key.topology("orders"), Samples.topology());

        // When
        int exit = console.run(apply("--recover", "orders"));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("there is nothing to recover");
        assertThat(console.store.get(Key.consent("orders"))).isEmpty();
    }

    /**
     * The refusal was stored before the file was applied. It is still printed, because it says what
     * to run.
     */
    @Test
    void shouldReportImmediatelyThatConsentIsMissing() throws IOException {
        // Given
        console.store.put(Key.refusal("orders"), refusal());

        // When
        int exit = console.run(apply());

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("(etcd-behind)").contains("promised to epoch 6");
    }

    private void behind() {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW))
                .put(Key.topology("orders"), Samples.topology())
                .put(Key.refusal("orders"), refusal());
    }

    private static Refusal refusal() {
        return new Refusal(
                new Epoch(2),
                Refusal.ETCD_BEHIND,
                "etcd has lost it",
                Map.of("pg1", "promised to epoch 6"),
                CommandConsole.NOW);
    }

    private String[] apply(String... more) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.yaml"), Samples.YAML);
        String[] all = new String[3 + more.length];
        all[0] = "apply";
        all[1] = "-f";
        all[2] = file.toString();
        System.arraycopy(more, 0, all, 3, more.length);
        return all;
    }
}

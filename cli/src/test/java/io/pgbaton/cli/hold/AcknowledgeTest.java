package io.pgbaton.cli.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AcknowledgeTest {

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aCluster() {
        console.store.put(
                Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW));
    }

    @Test
    void shouldAcknowledgeAFailover() {
        // Given
        held(Hold.Kind.AFTER_FAILOVER);

        // When
        int exit = console.run("release", "--ack");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out()).contains("the failover is acknowledged");
        assertThat(console.store.get(Key.hold("orders"))).isEmpty();
    }

    @Test
    void shouldLeaveAnOperatorsHoldAlone() {
        // Given
        held(Hold.Kind.OPERATOR);

        // When
        int exit = console.run("release", "--ack");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("has a manual hold by bob: racks");
        assertThat(console.store.get(Key.hold("orders"))).isPresent();
    }

    private void held(Hold.Kind kind) {
        console.store.put(
                Key.hold("orders"), new Hold(kind, "bob", "racks", CommandConsole.NOW, null));
    }
}

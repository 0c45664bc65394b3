package io.pgbaton.coordinator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.context.NodePods.Labels;
import io.pgbaton.operations.status.ClusterStatus.NodeLine;
import io.pgbaton.operations.status.NodeCondition;
import io.pgbaton.operations.status.NodeRole;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PodLabelsTest {

    private static final Labels NONE = new Labels(null, false);
    private static final Labels READS = new Labels("standby", true);

    private long nanos;
    private final PodLabels labels = new PodLabels(() -> nanos);

    @Test
    void shouldLabelTheRolesAndTheReadEndpoint() {
        assertThat(labels.of(node("pg1", NodeRole.PRIMARY, "why"), false, NONE))
                .isEqualTo(new Labels("primary", false));
        assertThat(labels.of(node("pg2", NodeRole.STANDBY, null), false, NONE)).isEqualTo(READS);
        assertThat(labels.of(node("pg3", NodeRole.OLD_PRIMARY, "why"), false, READS))
                .isEqualTo(NONE);
    }

    @Test
    void shouldKeepAStandbyInTheServiceWhileItSwitchesToTheNextPrimary() {
        // Given
        NodeLine stops = node("pg2", NodeRole.STANDBY, "it does not stream");
        assertThat(labels.of(stops, true, READS)).isEqualTo(READS);

        // When
        nanos += Duration.ofSeconds(2).toNanos();

        // Then
        assertThat(labels.of(stops, false, READS)).isEqualTo(new Labels("standby", false));
    }

    /** Reads on an old primary may return data that was never acknowledged. */
    @Test
    void shouldRemoveAnOldPrimaryFromTheServiceImmediately() {
        // Given
        Labels served = new Labels("primary", true);

        // When
        Labels moving =
                labels.of(node("pg1", NodeRole.PRIMARY, "the write role is moving"), true, served);
        Labels back = labels.of(node("pg1", NodeRole.STANDBY, "it does not stream"), false, served);

        // Then
        assertThat(moving).isEqualTo(NONE);
        assertThat(back).isEqualTo(new Labels("standby", false));
    }

    private static NodeLine node(String name, NodeRole role, @Nullable String noReads) {
        NodeCondition state = new NodeCondition(NodeCondition.Kind.UP, "");
        return new NodeLine(name, "-", role, "-", state, 1, 0L, 0.0, 1L, null, noReads, null);
    }
}

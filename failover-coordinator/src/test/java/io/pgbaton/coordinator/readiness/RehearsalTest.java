package io.pgbaton.coordinator.readiness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.recovery.RecoveryFixture;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the rehearsal of a failover. The primary r1 refuses connections, and r2 and r3 respond. */
class RehearsalTest {

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final Rehearsal rehearsal =
            new Rehearsal(
                    fixture.context, new Promise(Epoch.FIRST, fixture.journalStore.token()), "r1");

    /** I12: the rehearsal neither raises nor lowers the node's promise. */
    @Test
    void shouldChangeNothingOnANode() throws Exception {
        // Given
        fixture.r2.files.put(Promise.SETTING, "1_0");

        // When
        var defects = rehearsal.rehearse("r2");

        // Then
        assertThat(defects).contains(List.of());
        assertThat(fixture.r2.altered)
                .containsExactly("alter system set " + Promise.SETTING + " = '1_0'");
        assertThat(fixture.r2.standby).isTrue();
        assertThat(fixture.r2.paused).isFalse();
    }

    @Test
    void shouldReportThatANodeCannotStoreASetting() throws Exception {
        // Given
        fixture.r2.files.put(Promise.SETTING, "1_0");
        fixture.r2.denied.add(Promise.SETTING);

        // When
        var defects = rehearsal.rehearse("r2");

        // Then
        assertThat(defects.orElseThrow())
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.weight()).isEqualTo(ReadinessFinding.Weight.STUCK);
                    assertThat(found.text())
                            .startsWith("cannot store a setting")
                            .contains("permission denied");
                });
    }

    /** A higher promise comes from a newer decider, and is reported elsewhere. */
    @Test
    void shouldSkipANodeWithAHigherPromise() throws Exception {
        // Given
        fixture.r3.files.put(Promise.SETTING, "9_9");

        // Then
        assertThat(rehearsal.rehearse("r3")).isEmpty();
        assertThat(fixture.r3.altered).isEmpty();
    }

    @Test
    void shouldNotTreatSilenceAsARefusal() {
        assertThatExceptionOfType(NodeException.class).isThrownBy(() -> rehearsal.rehearse("r1"));
    }
}

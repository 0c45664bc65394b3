package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotDifferencesTest {

    private final TwoNodes nodes = new TwoNodes();

    SlotDifferencesTest() {
        nodes.set("hot_standby_feedback", "on", "on");
        nodes.set("sync_replication_slots", "on", "on");
    }

    @Test
    void shouldNameALogicalSlotWithoutFailoverAndStillAllowTheSwitchover() {
        // Given
        nodes.primary.slots.add(logical(false, false, false));

        // Then
        assertThat(nodes.text())
                .contains("slot cdc would be lost", "not created with failover = true");
        assertThat(nodes.compare().promotionBlockers("pg2")).isEmpty();
        nodes.allow("slot:cdc");
        assertThat(nodes.text()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, ''",
        "true, true, let the consumer run",
        "false, false, a slot of its own"
    })
    void shouldAcceptOnlyAPersistentSynchronizedCopy(
            boolean synced, boolean temporary, String cause) {
        // Given
        nodes.primary.slots.add(logical(true, false, false));
        nodes.standby.slots.add(logical(true, synced, temporary));

        // Then
        assertThat(nodes.text()).contains(cause);
        assertThat(nodes.verdict()).isEqualTo(cause.isEmpty() ? "same" : "weak");
    }

    @ParameterizedTest
    @CsvSource({"'', weak", "logical, same"})
    void shouldRequireTheLogicalWalLevelOnlyBeforeVersion19(String effective, String verdict) {
        // Given
        nodes.primary.slots.add(logical(true, false, false));
        nodes.standby.slots.add(logical(true, true, false));
        nodes.set("wal_level", "replica", "replica");
        nodes.set("effective_wal_level", effective, effective);

        // Then
        assertThat(nodes.verdict()).isEqualTo(verdict);
    }

    /** An existing copy of the slot falls behind once synchronization is off. */
    @Test
    void shouldNameTheSettingThatStopsTheSynchronization() {
        // Given
        nodes.primary.slots.add(logical(true, false, false));
        nodes.standby.slots.add(logical(true, true, false));
        nodes.set("sync_replication_slots", "on", "off");

        // Then
        assertThat(nodes.text()).contains("set sync_replication_slots = on on this node");
    }

    @ParameterizedTest
    @CsvSource({
        "barman, true, false, weak",
        "barman, false, false, same",
        "pg_basebackup_7, true, true, same",
        "pgbaton_3_pg2, true, false, same"
    })
    void shouldNameAPhysicalSlotThatAnotherProgramUses(
            String name, boolean active, boolean temporary, String verdict) {
        // Given
        nodes.primary.slots.add(
                new NodeProfile.Slot(name, null, active, temporary, false, false, false));

        // Then
        assertThat(nodes.verdict()).isEqualTo(verdict);
    }

    private static NodeProfile.Slot logical(boolean failover, boolean synced, boolean temporary) {
        return new NodeProfile.Slot("cdc", "pgoutput", false, temporary, failover, synced, false);
    }

    @Test
    void shouldNotRecommendFailoverSlotsToAVersionWithoutThem() {
        nodes.set("sync_replication_slots", "", "");
        nodes.primary.slots.add(logical(false, false, false));

        assertThat(nodes.text())
                .contains("slot cdc would be lost", "need PostgreSQL 17")
                .doesNotContain("failover = true");
    }
}

package io.pgbaton.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Verifies that each remedy matches its cause, and never makes a failover impossible. */
class RemediesTest {

    private static final String ENABLE = "synchronous_mode=true";

    @Test
    void shouldNameThePriorityThatExcludesAStandby() {
        assertThat(withTags("{}", Map.of("failover_priority", 0)))
                .contains("remove the tag failover_priority: 0 from db2")
                .doesNotContain("nofailover", ENABLE);
    }

    @Test
    void shouldNameEveryTagThatMustBeRemoved() {
        assertThat(withTags("{}", Map.of("failover_priority", 0, "nofailover", "false")))
                .contains("the tags nofailover: \"false\" and failover_priority: 0");
    }

    @Test
    void shouldAdviseSynchronousModeOnlyIfAStandbyCouldBeSynchronous() {
        assertThat(withTags("{}", Map.of())).contains(ENABLE);
        assertThat(withTags("{}", Map.of("nosync", true)))
                .contains("remove the tag nosync from db2")
                .doesNotContain(ENABLE);
    }

    @Test
    void shouldNotAdviseSynchronousModeIfItIsAlreadyOn() {
        assertThat(withTags("{\"synchronous_mode\": true}", Map.of("nosync", true)))
                .contains("remove the tag nosync from db2")
                .doesNotContain(ENABLE);
        assertThat(withTags("{\"synchronous_mode\": true}", Map.of()))
                .contains("has not chosen a synchronous standby")
                .doesNotContain(ENABLE);
    }

    @Test
    void shouldNotAdviseAPairToWaitForItsOnlyStandby() {
        assertThat(findings(new Scene(2))).contains("add a second standby").doesNotContain("ANY 1");
        assertThat(findings(new Scene(3))).contains("ANY 1");
    }

    @Test
    void shouldNotAdviseToExcludeTheOnlyStandby() {
        // Given
        Scene scene = new Scene(2).patroni("{}", "replica");
        scene.db(2).fit.set("recovery_min_apply_delay", "3600000");

        // Then
        assertThat(findings(scene)).contains("remove the delay").doesNotContain("nofailover");
    }

    @Test
    void shouldNameWhatSlotSynchronizationLacks() {
        // Given
        Scene scene = new Scene(2);
        scene.db(1).slots =
                new LogicalSlots(Set.of("plain", "synced"), Set.of("synced"), List.of(), false);
        scene.db(2).slots =
                new LogicalSlots(Set.of(), Set.of(), List.of("hot_standby_feedback"), false);

        // Then
        assertThat(findings(scene))
                .containsOnlyOnce("slot synced: set synchronized_standby_slots")
                .containsPattern("slot plain, .*: create the slot with failover = true")
                .containsPattern(
                        "slot synced, .*: set hot_standby_feedback = on and primary_slot_name on");
    }

    private static String withTags(String config, Map<String, Object> tags) {
        Scene scene = new Scene(2);
        scene.db(2).tags = tags;
        return findings(scene.patroni(config, "replica"));
    }

    private static String findings(Scene scene) {
        return scene.report().findings().stream()
                .map(CheckReport.Finding::text)
                .collect(Collectors.joining("\n"));
    }
}

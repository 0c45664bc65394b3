package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.store.Json;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the stored texts by which services of different versions signal a state to each other. */
class MixedVersionsTest {

    @Test
    void shouldStoreAMissingSuccessorInItsOwnField() {
        // Given
        FailureForecast.Loss loss =
                FailureForecast.Loss.withoutSuccessor("pg1", true, "pg2 is down");

        // When
        FailureForecast.Loss read = Json.read(Json.write(loss), FailureForecast.Loss.class);

        // Then
        assertThat(read.noSuccessor()).isTrue();
        assertThat(read.asSentence())
                .isEqualTo("If pg1 is lost, no standby can be promoted: pg2 is down.");
    }

    @Test
    void shouldMarkARetriedUpgradeStepWithItsStoredPrefix() {
        // Given
        MajorUpgrade begun = MajorUpgrade.request("id", "ann", Instant.EPOCH, 17, 18, "", "b", "a");

        // When
        MajorUpgrade retrying = begun.retrying("b is down");

        // Then
        assertThat(retrying.answer()).isEqualTo("tries again: b is down");
        assertThat(retrying.retriedFailure()).contains("retrying after an error: b is down");
        assertThat(retrying.describe()).endsWith("; retrying after an error: b is down");
        assertThat(begun.withState(begun.state(), "b is being cloned").retriedFailure()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"cannot go on: the disk is full, true", "is being cloned, false"})
    void shouldRecognizeABlockedUpgradeOfANode(String activity, boolean stuck) {
        // Given
        UpgradeProgress node =
                new UpgradeProgress(
                        "b",
                        "id",
                        UpgradeProgress.Step.WORKING,
                        null,
                        activity,
                        null,
                        Instant.EPOCH);

        // When, then
        assertThat(node.stuck()).isEqualTo(stuck);
    }

    @ParameterizedTest
    @CsvSource({
        "takes writes, writable, true",
        "takes no writes, not writable, false",
        "follows, replicating, false",
        "does not follow, not replicating, false",
        "no answer, not responding, false",
        "hibernating, hibernating, false"
    })
    void shouldReadTheStoredStateOfASitesNode(String stored, String shown, boolean writable) {
        // Given
        String json = "{\"node\":\"pg1\",\"site\":\"a\",\"state\":\"%s\"}".formatted(stored);

        // When
        SiteReport.NodeLine line = Json.read(json, SiteReport.NodeLine.class);
        SiteReport report =
                new SiteReport(
                        Instant.EPOCH,
                        "b",
                        "a",
                        SiteReport.Role.FOLLOWS,
                        true,
                        null,
                        List.of(line),
                        List.of(),
                        null);

        // Then
        assertThat(Json.write(line)).isEqualTo(json);
        assertThat(line.stateText()).isEqualTo(shown);
        assertThat(report.writable("pg1", Instant.EPOCH)).isEqualTo(writable);
    }
}

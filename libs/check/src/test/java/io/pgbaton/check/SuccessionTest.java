package io.pgbaton.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.check.CheckReport.Answer;
import io.pgbaton.check.CheckReport.Verdict;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whether the check predicts that clients could write after a promotion. */
class SuccessionTest {

    private static final String STRICT =
            "{\"synchronous_mode\": true, \"synchronous_mode_strict\": true}";

    private static final String NO_WRITES = "died now, a failover would not restore writes";

    @ParameterizedTest
    @ValueSource(
            strings = {
                STRICT,
                "{\"synchronous_mode\": \"on\", \"synchronous_mode_strict\": \"yes\"}",
                "{\"synchronous_mode\": \"quorum\", \"synchronous_mode_strict\": \"1\"}"
            })
    void shouldReportHangingCommitsFirstInStrictMode(String config) {
        // When
        CheckReport report =
                new Scene(2).synchronous("db2", 2).patroni(config, "sync_standby").report();

        // Then
        assertThat(firstSentence(report)).contains(NO_WRITES, "synchronous_mode_strict");
        assertThat(report.writes()).isEqualTo(Answer.NO);
        assertThat(report.successors()).isEmpty();
        assertThat(report.verdict()).isEqualTo(Verdict.CRITICAL);
    }

    @Test
    void shouldAcceptStrictModeWithASecondStandby() {
        // Given
        Scene scene = new Scene(3).synchronous("db2", 2).patroni(STRICT, "sync_standby", "barred");

        // Then
        assertThat(scene.report().writes()).isEqualTo(Answer.YES);
        assertThat(scene.report().verdict()).isEqualTo(Verdict.GOOD);
    }

    @Test
    void shouldAcceptTwoNodesWithoutStrictMode() {
        // Given
        Scene scene =
                new Scene(2)
                        .synchronous("db2", 2)
                        .patroni("{\"synchronous_mode\": true}", "sync_standby");

        // Then
        assertThat(scene.report().verdict()).isEqualTo(Verdict.GOOD);
    }

    @Test
    void shouldNotCountAStandbyThatDoesNotStreamInStrictMode() {
        // Given
        Scene scene = new Scene(3).synchronous("db2", 2).patroni(STRICT, "sync_standby", "replica");
        scene.db(3).streams = false;

        // Then
        assertThat(firstSentence(scene.report())).contains(NO_WRITES);
    }

    @Test
    void shouldNotKnowWhetherAStandbyWithNosyncWouldConfirm() {
        // Given
        Scene scene = new Scene(3).synchronous("db2", 2);
        scene.db(3).tags = Map.of("nosync", true);

        // When
        CheckReport report = scene.patroni(STRICT, "sync_standby", "replica").report();

        // Then
        assertThat(firstSentence(report)).contains("would restore writes is unknown");
        assertThat(report.verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void shouldJudgeSynchronousStandbyNamesThatPatroniLeavesAlone() {
        assertThat(
                        firstSentence(
                                new Scene(2).synchronous("*", 2).patroni("{}", "replica").report()))
                .contains(NO_WRITES, "synchronous_standby_names");
    }

    @Test
    void shouldReportThatTheLastNodeWouldConfirmNothing() {
        assertThat(firstSentence(new Scene(2).synchronous("*", 2).report())).contains(NO_WRITES);
        assertThat(firstSentence(new Scene(3).synchronous("ANY 2 (*)", 2, 3).report()))
                .contains(NO_WRITES);
    }

    @Test
    void shouldNameTheOneStandbyThatWouldNotRestoreWrites() {
        // When
        CheckReport report = new Scene(3).synchronous("db2", 2).report();

        // Then
        assertThat(firstSentence(report))
                .endsWith("db3 could take over, but promoting db2 would not restore writes");
        assertThat(report.successors()).containsExactly("db3");
        assertThat(report.writes()).isEqualTo(Answer.UNKNOWN);
    }

    @Test
    void shouldNotCountADelayedStandbyForRemoteApply() {
        // Given
        Scene scene = new Scene(3).synchronous("ANY 1 (*)", 2, 3);
        scene.db(2).level = "remote_apply";
        scene.db(3).fit.set("recovery_min_apply_delay", "3600000");

        // Then
        assertThat(firstSentence(scene.report())).contains(NO_WRITES);
    }

    @Test
    void shouldReportAReadOnlyStandbyUnderPatroniToo() {
        // Given
        Scene scene = new Scene(2).patroni("{\"synchronous_mode\": true}", "sync_standby");
        scene.db(2).readOnly = true;

        // Then
        assertThat(firstSentence(scene.report())).contains(NO_WRITES, "read-only");
    }

    @Test
    void shouldNotTreatAHiddenReadOnlySettingAsOff() {
        // Given
        Scene scene = new Scene(2);
        scene.db(2).readOnly = null;

        // Then
        assertThat(scene.report().writes()).isEqualTo(Answer.UNKNOWN);
    }

    @Test
    void shouldReportInTheFirstSentenceThatPatroniWouldNotFailOver() {
        assertThat(firstSentence(new Scene(2).patroni("{\"pause\": true}", "replica").report()))
                .endsWith("but Patroni would not fail over");
    }

    private static String firstSentence(CheckReport report) {
        return report.summary().substring(0, report.summary().indexOf(". "));
    }
}

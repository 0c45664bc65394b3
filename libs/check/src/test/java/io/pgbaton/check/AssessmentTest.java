package io.pgbaton.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.operations.readiness.Lag;
import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssessmentTest {

    private static final String SYNCHRONOUS = "{\"synchronous_mode\": true}";

    @Test
    void shouldRateGoodOnlyIfEverythingCouldBeChecked() {
        // When
        CheckReport report =
                new Scene(3)
                        .synchronous("db2", 2)
                        .patroni(SYNCHRONOUS, "sync_standby", "replica")
                        .report();

        // Then
        assertThat(report.summary())
                .isEqualTo(
                        "If db1 died now, db2 could take over. Patroni would promote a standby automatically after about 30 s, if its configuration store (such as etcd) survives the failure. No confirmed commit would be lost.");
        assertThat(report.verdict()).isEqualTo(CheckReport.Verdict.GOOD);
    }

    /**
     * A commit may exist only on any {@code needed} of the synchronous standbys.
     *
     * @param kinds the state of each standby: fit, paused, unreachable, a WAL archiver, or fit but
     *     not synchronous
     */
    @Property
    void shouldPredictNoDataLossOnlyIfASuccessorHasEachCommit(
            @ForAll @Size(min = 1, max = 5) List<@IntRange(min = 0, max = 4) Integer> kinds,
            @ForAll @IntRange(min = 1, max = 3) int needed) {
        // Given
        Scene scene = new Scene(kinds.size() + 1).synchronous("ANY " + needed + " (*)");
        for (int i = 0; i < kinds.size(); i++) {
            Scene.Part standby = scene.db(i + 2);
            int kind = kinds.get(i);
            standby.names = "";
            standby.paused = kind == 1;
            standby.answers = kind != 2 && kind != 3;
            standby.replays = kind != 3;
            standby.acknowledges = kind != 4;
        }

        // When
        CheckReport report = scene.report();

        // Then
        long beside = kinds.stream().filter(kind -> kind >= 1 && kind <= 3).count();
        if (!report.successors().isEmpty()) {
            assertThat(report.loss() == CheckReport.Answer.NO)
                    .isEqualTo(kinds.contains(0) && beside < needed);
        }
        assertThat(report.successors())
                .hasSize((int) kinds.stream().filter(kind -> kind == 0 || kind == 4).count());
        assertThat(report.verdict()).isNotEqualTo(CheckReport.Verdict.GOOD);
    }

    @Test
    void shouldNameTheMinorReleaseThatWeakensSynchronousCommit() {
        // Given
        Scene scene = new Scene(3).synchronous("ANY 1 (db2, db3)", 2, 3);
        scene.db(1).fit.set("server_version_num", "160008");

        // When
        CheckReport report = scene.report();

        // Then
        assertThat(report.loss()).isEqualTo(CheckReport.Answer.YES);
        assertThat(report.summary())
                .contains("just after a start of 10.0.0.1 (a bug in PostgreSQL 16.8)");
    }

    @Test
    void shouldReportCanceledCommitsAsALossWithoutTheCommitGuard() {
        // Given
        Scene scene = new Scene(2).synchronous("db2", 2);
        scene.db(1).fit.set("shared_preload_libraries", "");

        // When
        CheckReport report = scene.report();

        // Then
        assertThat(report.loss()).isEqualTo(CheckReport.Answer.YES);
        assertThat(report.summary()).contains("although their client canceled them could be lost");
    }

    @Test
    void shouldReportWhichStandbyOfAQuorumMustBePromoted() {
        assertThat(new Scene(3).synchronous("ANY 1 (db2, db3)", 2, 3).report().summary())
                .endsWith(
                        "No confirmed commit would be lost, if whichever of db2 and db3 has the most WAL is promoted.");
    }

    @Test
    void shouldTreatTheWalOfAnUnreachableStandbyAsUnknown() {
        // Given
        Scene scene = new Scene(3).synchronous("ANY 1 (db2, db3)", 2);
        scene.db(2).behind = 100;
        scene.db(3).streams = false;

        // When
        CheckReport report = scene.report();

        // Then
        assertThat(report.loss()).isEqualTo(CheckReport.Answer.UNKNOWN);
        assertThat(report.nodes().getLast().hindrance()).isEqualTo("does not stream");
    }

    @ParameterizedTest
    @CsvSource({"local, YES", "off, YES", "remote_write, NO", ", UNKNOWN"})
    void shouldBaseTheAssessmentOnWhatCommitsWaitFor(
            @Nullable String level, CheckReport.Answer loss) {
        // Given
        Scene scene = new Scene(3).synchronous("db2", 2);
        scene.db(1).level = level;

        // Then
        assertThat(scene.report().loss()).isEqualTo(loss);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"pause\": true} | replica | NO | CRITICAL",
                "{\"pause\": \"on\"} | replica | NO | CRITICAL",
                "{\"pause\": \"Yes\"} | replica | NO | CRITICAL",
                "{\"pause\": \"1\"} | replica | NO | CRITICAL",
                "{\"pause\": 1} | replica | NO | CRITICAL",
                "{\"pause\": 2} | replica | YES | WARNING",
                "{\"pause\": \"off\"} | replica | YES | WARNING",
                "{\"synchronous_mode\": \"enabled\"} | replica | YES | WARNING",
                "{} | barred | NO | CRITICAL",
                "{\"synchronous_mode\": \"quorum\"} | replica | NO | CRITICAL",
                "{\"synchronous_mode\": \"quorum\"} | quorum_standby | YES | WARNING",
                "{\"synchronous_mode\": \"off\"} | replica | YES | WARNING",
            })
    void shouldReportWhetherPatroniWouldFailOver(
            String config, String role, CheckReport.Answer acts, CheckReport.Verdict verdict) {
        // When
        CheckReport report = new Scene(2).patroni(config, role).report();

        // Then
        assertThat(report.automatic()).isEqualTo(acts);
        assertThat(report.verdict()).isEqualTo(verdict);
    }

    /** A stopped Patroni's member key remains in etcd for a while. */
    @Test
    void shouldNotCountOnAPatroniThatHasNoSession() {
        // Given
        Scene scene = new Scene(2).patroni("{}", "replica");
        scene.db(2).visitors = Set.of();
        scene.guarded.remove("db2");

        // Then
        assertThat(scene.report().automatic()).isEqualTo(CheckReport.Answer.NO);
    }

    @Test
    void shouldGiveRemediesInPatronisTerms() {
        // Given
        Scene scene = new Scene(2).patroni("{}", "replica");
        scene.db(2).fit.set("wal_keep_size", "0");

        // Then
        assertThat(scene.report().findings())
                .anyMatch(finding ->
                        finding.text().endsWith("patronictl edit-config --pg wal_keep_size=1GB"));
    }

    @Test
    void shouldDistinguishSameNamedStandbysWhicheverPrimaryAddressTheyUse() {
        // Given
        Scene scene = new Scene(3);
        for (int number : List.of(2, 3)) {
            scene.db(number).application = "walreceiver";
            scene.db(number).upstream = "primary.internal";
        }
        scene.db(2).behind = Lag.MAX_BYTES + 1;

        // Then
        assertThat(scene.report().successors()).containsExactly("10.0.0.3");
    }

    @Test
    void shouldLeaveOutAServerOfAnotherCluster() {
        // Given
        Scene scene = new Scene(3);
        scene.db(3).system = "2";
        scene.db(3).streams = false;
        scene.db(3).fit.promoted();

        // When
        CheckReport report = scene.report();

        // Then
        assertThat(report.successors()).containsExactly("db2");
        assertThat(report.findings())
                .anyMatch(finding -> finding.text().startsWith("belongs to another cluster"));
    }

    @ParameterizedTest
    @CsvSource({"true, UNKNOWN", "false, CRITICAL"})
    void shouldGuaranteeNothingWithoutThePrimary(boolean streams, CheckReport.Verdict verdict) {
        // Given
        Scene scene = new Scene(2);
        scene.db(1).answers = false;
        scene.db(2).streams = streams;

        // When
        CheckReport report = scene.report();

        // Then
        assertThat(report.verdict()).isEqualTo(verdict);
        assertThat(report.successors()).isEmpty();
        assertThat(report.loss()).isEqualTo(CheckReport.Answer.UNKNOWN);
    }

    @Test
    void shouldCallACascadeWithoutItsPrimaryCritical() {
        // Given
        Scene scene = new Scene(3);
        scene.db(1).answers = false;
        scene.db(2).streams = false;
        scene.db(3).from = 2;
        scene.db(3).upstream = "10.0.0.2";

        // Then
        assertThat(scene.report().verdict()).isEqualTo(CheckReport.Verdict.CRITICAL);
    }

    @ParameterizedTest
    @CsvSource({"false, true, NO", ", true, UNKNOWN", "true, false, UNKNOWN"})
    void shouldRelyOnPatroniOnlyWithAStandbyThatItIsKnownToPromote(
            @Nullable Boolean guarded, boolean streams, CheckReport.Answer acts) {
        // Given
        Scene scene = new Scene(2).patroni("{}", "replica");
        scene.guarded.compute("db2", (_, _) -> guarded);
        scene.db(2).streams = streams;

        // Then
        assertThat(scene.report().automatic()).isEqualTo(acts);
    }

    @Test
    void shouldNotFlagAPairWhoseStandbyWouldCommitWithoutWaiting() {
        // Given
        Scene scene = new Scene(2).synchronous("db2", 2);
        scene.db(2).names = "";

        // Then
        assertThat(scene.report().findings())
                .noneMatch(
                        finding -> finding.text().contains("promot") && !finding.nodes().isEmpty());
    }

    @Test
    void shouldCountOnAStandbyThatOnlyTheOldPrimaryCouldNotFollow() {
        // Given
        Scene scene = new Scene(2);
        scene.db(2).fit.letting("10.0.0.2", "replication");

        // When
        CheckReport report = scene.report();

        // Then
        assertThat(report.successors()).containsExactly("db2");
        assertThat(report.findings())
                .anyMatch(finding -> finding.text().contains("the old primary could not rejoin"));
    }
}

package io.pgbaton.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.check.CheckReport.Answer;
import io.pgbaton.check.RepmgrManager.Daemon;
import io.pgbaton.check.RepmgrManager.Registration;
import io.pgbaton.cluster.access.ConnectionString;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests whether the check predicts that a failover manager would promote a standby automatically.
 */
class ManagersTest {

    private static final Registration WITNESS =
            new Registration("witness", "witness", "db1", true, 0, "east", null);

    @Test
    void shouldNotConcludeFromNoTraceThatThereIsNoManager() {
        assertThat(new Scene(3).report().automatic()).isEqualTo(Answer.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "pgautofailover_standby_2, psql, pg_auto_failover",
        "stolon_5a1b, psql, Stolon",
        "db2, efm-4.9, EDB Failover Manager",
        "db2, sr_check_worker, pgpool-II",
    })
    void shouldRecognizeAManagerByItsTraces(String streamsAs, String session, String manager) {
        // Given
        Scene scene = new Scene(2);
        scene.db(2).application = streamsAs;
        scene.db(1).visitors = Set.of(new ServerSnapshot.Visitor(session, "postgres"));

        // When
        scene.manager = OtherManager.detect(scene.lineup().snapshots().all()).orElseThrow();

        // Then
        assertThat(scene.report().manager()).isEqualTo(manager);
        assertThat(scene.report().automatic()).isEqualTo(Answer.UNKNOWN);
        assertThat(scene.report().writes()).isEqualTo(Answer.UNKNOWN);
    }

    @Test
    void shouldNotCountOnAQuorumWhoseVoterDoesNotAnswer() {
        // Given
        Scene scene =
                new Scene(3)
                        .patroni(
                                "{\"synchronous_mode\": \"quorum\"}",
                                "quorum_standby",
                                "quorum_standby");
        scene.guarded.remove("db3");

        // Then
        assertThat(scene.report().automatic()).isEqualTo(Answer.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"west, west, NO", "west, east, UNKNOWN"})
    void shouldRequireAVoterInThePrimarysLocation(String second, String third, Answer automatic) {
        assertThat(repmgr(3, Set.of(), standby(2, second), standby(3, third)).report().automatic())
                .isEqualTo(automatic);
    }

    @Test
    void shouldCountAWitnessThatIsRunning() {
        assertThat(repmgr(2, Set.of("witness"), standby(2, "west"), WITNESS).report().summary())
                .contains("only its configuration files show that.");
        assertThat(repmgr(2, Set.of(), standby(2, "west"), WITNESS).report().summary())
                .contains("it would not if the standbys cannot reach witness either");
    }

    @Test
    void shouldReportThatARegisteredStandbyIsMissingForTheMajority() {
        assertThat(repmgr(2, Set.of(), standby(2, "east"), standby(3, "east")).report().findings())
                .anyMatch(one -> one.text().matches("db3 could not be reached.*more than half.*"));
    }

    @Test
    void shouldNotCountOnACascadingStandby() {
        // Given
        Registration cascading = new Registration("db3", "standby", "db2", true, 100, "east", null);

        // Then
        assertThat(repmgr(3, Set.of(), standby(2, "east"), cascading).report().successors())
                .containsExactly("db2");
    }

    @Test
    void shouldReportPromotionAsUnknownIfNoRepmgrdRuns() {
        // Given
        Scene scene = new Scene(2);
        scene.manager =
                new RepmgrManager(
                        List.of(), Map.of("id1", Daemon.STOPPED, "id2", Daemon.STOPPED), Set.of());

        // Then
        assertThat(scene.report().automatic()).isEqualTo(Answer.UNKNOWN);
    }

    private static Registration standby(int number, String location) {
        return new Registration(
                "db" + number,
                "standby",
                "db1",
                true,
                100,
                location,
                ConnectionString.addressOf("10.0.0." + number, 5432));
    }

    /**
     * Builds a repmgr cluster with the primary in location east and repmgrd running on every node.
     */
    private static Scene repmgr(
            int servers, Set<String> witnessesUp, Registration one, Registration other) {
        Scene scene = new Scene(servers);
        scene.manager =
                new RepmgrManager(
                        List.of(
                                new Registration("db1", "primary", "", true, 100, "east", null),
                                one,
                                other),
                        Map.of("id1", Daemon.RUNS, "id2", Daemon.RUNS, "id3", Daemon.RUNS),
                        witnessesUp);
        return scene;
    }
}

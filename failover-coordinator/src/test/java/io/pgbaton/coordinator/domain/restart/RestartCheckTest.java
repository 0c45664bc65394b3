package io.pgbaton.coordinator.domain.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.NextStarts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartCheckTest {

    private static final String[] ALL = {"pg1", "pg2", "pg3"};
    private static final String CONNECTIONS = "max_connections";

    private final DeciderFixture fixture = new DeciderFixture("");
    private final NextStarts nodes = new NextStarts();

    @ParameterizedTest
    @CsvSource({
        "max_connections, 100",
        "max_connections, 0x64",
        "max_worker_processes, 4",
        "max_wal_senders, 9",
        "max_prepared_transactions, 0",
        "max_locks_per_transaction, 32"
    })
    void shouldRefuseToLowerALimitAndNameTheSteps(String limit, String value) {
        // Given
        nodes.configure(limit, value, ALL);

        // Then
        assertThat(objection(ALL))
                .contains(
                        limit + " is lowered",
                        "(1) pgbaton hold",
                        "(2) restart PostgreSQL on pg1",
                        "(4) pgbaton restart");
    }

    @Test
    void shouldRestartThePrimaryFirstOnlyIfItLowersALimitAndRaisesNone() {
        // Then
        assertThat(inPlace().needsPrimaryFirst()).isFalse();

        // When
        nodes.configure(CONNECTIONS, "100", ALL);

        // Then
        assertThat(inPlace().needsPrimaryFirst()).isTrue();
        assertThat(inPlace().objection()).isEmpty();

        // When
        nodes.configure("max_wal_senders", "20", ALL);

        // Then
        assertThat(inPlace().needsPrimaryFirst()).isFalse();
        assertThat(inPlace().objection().orElseThrow()).contains("max_wal_senders is raised");
    }

    @Test
    void shouldNotRestartThePrimaryInPlaceIfAStandbyLowersALimitFurther() {
        // Given
        nodes.configure(CONNECTIONS, "100", ALL).configure(CONNECTIONS, "90", "pg3");

        // Then
        assertThat(inPlace().objection().orElseThrow()).contains("pg3 would not start");
    }

    @Test
    void shouldAwaitTheReplayOfThePrimarysStartOnlyForALowerLimit() {
        // Given
        nodes.delayed("pg2").delayed("pg3").configure(CONNECTIONS, "100", "pg1", "pg3");

        // Then
        assertThat(inPlace().awaitsReplay("pg3")).isTrue();
        assertThat(inPlace().awaitsReplay("pg2")).isFalse();
    }

    private RestartCheck inPlace() {
        return new RestartCheck(
                fixture.context.spec(), fixture.topology("pg1"), nodes.now(), List.of(ALL), true);
    }

    @Test
    void shouldLowerALimitOnTheStandbysOnceThePrimaryRunsWithIt() {
        // Given
        nodes.configure(CONNECTIONS, "100", ALL).restarted("pg1");

        // Then
        assertThat(objection("pg2", "pg3")).isEmpty();
    }

    @Test
    void shouldNotLowerALimitOnAStandbyThatHasNotReplayedTheChange() {
        // Given
        nodes.configure(CONNECTIONS, "100", ALL).restarted("pg1").delayed("pg3");

        // Then
        assertThat(objection("pg2", "pg3")).startsWith("pg3 may not start");
        assertThat(objection("pg2")).isEmpty();
    }

    @Test
    void shouldRefuseToLowerALimitOnOneStandbyAlone() {
        // Given
        nodes.configure(CONNECTIONS, "100", "pg2");

        // Then
        assertThat(objection("pg2"))
                .contains("pg2 would not start", "set it to 200 or more on pg2");
    }

    @Test
    void shouldRefuseToLowerALimitOnThePrimaryByASwitchover() {
        // Given
        nodes.configure(CONNECTIONS, "100", "pg1");

        // Then
        assertThat(objection("pg1")).contains("Restart the primary first");
    }

    @Test
    void shouldRequireTwoRoundsIfOneLimitIsRaisedAndAnotherLowered() {
        // Given
        nodes.configure(CONNECTIONS, "100", ALL).configure("max_wal_senders", "20", ALL);

        // Then
        assertThat(objection(ALL))
                .contains("max_wal_senders is raised", "Set max_connections back to 200");
    }

    @Test
    void shouldRaiseALimitOnAllNodesWithAnyCandidate() {
        // Given
        nodes.configure(CONNECTIONS, "300", ALL);

        // Then
        assertThat(objection(ALL)).isEmpty();
        assertThat(check(ALL).candidate()).isNull();
    }

    @Test
    void shouldPromoteTheStandbyThatAllOthersCanFollow() {
        // Given
        nodes.configure(CONNECTIONS, "300", "pg1", "pg2");

        // Then
        assertThat(objection("pg2", "pg1")).isEmpty();
        assertThat(check("pg2", "pg1").candidate()).isEqualTo("pg3");
    }

    @Test
    void shouldRefuseASwitchoverAfterWhichTheOldPrimaryCouldNotFollow() {
        // Given
        nodes.configure(CONNECTIONS, "300", "pg2", "pg3");

        // Then
        assertThat(objection("pg2", "pg3")).isEmpty();
        assertThat(objection(ALL))
                .contains("max_connections would be 200 on pg1, 300 on pg2, 300 on pg3");
    }

    @ParameterizedTest
    @CsvSource({
        "hot_standby, false",
        "wal_level, minimal",
        "wal_level, replica",
        "recovery_target_name, before",
        "max_replication_slots, 1",
        "reserved_connections, 197",
        "port, 5433",
        "listen_addresses, localhost"
    })
    void shouldRefuseASettingWithWhichANodeWouldNotComeBack(String name, String value) {
        // Given
        nodes.configure(name, value, "pg2");

        // Then
        assertThat(objection("pg2")).startsWith("pg2 would not come back").contains(name);
        assertThat(objection("pg3")).isEmpty();
    }

    @Test
    void shouldAcceptOtherListenAddressesThatIncludeTheNodes() {
        // Given
        nodes.configure("listen_addresses", "localhost, 10.0.0.2", "pg2");

        // Then
        assertThat(objection("pg2")).isEmpty();
    }

    private String objection(String... stops) {
        return check(stops).objection().orElse("");
    }

    private RestartCheck check(String... stops) {
        return new RestartCheck(
                fixture.context.spec(), fixture.topology("pg1"), nodes.now(), List.of(stops));
    }
}

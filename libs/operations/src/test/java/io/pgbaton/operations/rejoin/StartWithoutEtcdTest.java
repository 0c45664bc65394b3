package io.pgbaton.operations.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Data;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** pg1 is the primary of epoch 3. Its only voter is pg2, and pg3 is a further standby. */
class StartWithoutEtcdTest {

    private static final Promise PROMISE = Promise.parse("3_9");
    private static final StandbyNames RULE = StandbyNames.any(1, List.of("pg2"));
    private static final Data PRIMARY = primary(PROMISE, RULE, true);
    private static final Data STANDBY = standby("pgbaton_3_pg2");
    private static final LocalTopology KNOWN =
            new LocalTopology(
                    new Epoch(3),
                    "pg1",
                    "7",
                    Map.of(
                            "pg1", new LocalTopology.Address("10.0.0.1 5432", ""),
                            "pg2", new LocalTopology.Address("10.0.0.2 5432", ""),
                            "pg3", new LocalTopology.Address("10.0.0.3 5432", "")),
                    null);

    private final Map<String, ServerFacts> responses =
            new HashMap<>(
                    Map.of(
                            "pg2",
                            facts("10.0.0.2", "7", true, 3),
                            "pg3",
                            facts("10.0.0.3", "7", true, 3)));
    private boolean atOwnAddress = true;

    @ParameterizedTest
    @CsvSource({
        "10.0.0.3, 7, true,  3, ALLOWED",
        "10.0.0.3, 7, true,  2, ALLOWED",
        "10.0.0.3, 7, true,  4, FORBIDDEN",
        "10.0.0.3, 7, false, 4, FORBIDDEN",
        "10.0.0.3, 7, false, 3, UNPROVEN",
        "10.0.0.9, 7, true,  3, UNPROVEN",
        "10.0.0.3, 8, true,  3, UNPROVEN",
        "10.0.0.3, 8, true,  4, UNPROVEN"
    })
    void I16_shouldStartThePrimaryOnlyIfEachNodeIsAnIdentifiedStandbyOfNoLaterEpoch(
            String address, String system, boolean standby, long promised, Result expected) {
        // Given
        responses.put("pg3", facts(address, system, standby, promised));

        // When, Then
        assertThat(decide(PRIMARY, KNOWN)).isEqualTo(expected);
    }

    /** A forced failover may have promoted pg3 while pg1 and pg2 were down. */
    @Test
    void shouldNotStartThePrimaryWhileANodeThatIsNoVoterIsUnreachable() {
        // Given
        responses.remove("pg3");

        // When, Then
        assertThat(decide(PRIMARY, KNOWN)).isEqualTo(Result.UNPROVEN);
    }

    @Test
    void shouldFindNoProofForAnAsynchronousRuleAnUnknownVoterOrAnUnsealedEpoch() {
        // When, Then
        assertThat(
                        List.of(
                                primary(PROMISE, StandbyNames.EMPTY, true),
                                primary(PROMISE, StandbyNames.any(1, List.of("pg2", "pg4")), true),
                                primary(Promise.parse("4_9"), RULE, true)))
                .map(data -> decide(data, KNOWN))
                .containsOnly(Result.UNPROVEN);
        assertThat(
                        decide(
                                PRIMARY,
                                new LocalTopology(KNOWN.epoch(), "pg2", "7", KNOWN.nodes(), null)))
                .isEqualTo(Result.UNPROVEN);
    }

    @Test
    void shouldLeaveDataThatWasNeverAdoptedToAnOperator() {
        // When, Then
        assertThat(decide(primary(Promise.NONE, RULE, false), null)).isEqualTo(Result.UNPROVEN);
    }

    @Test
    void shouldNeverStartAFencedPrimaryRestoredDataOrABaseBackup() {
        // When, Then
        assertThat(
                        List.of(
                                primary(PROMISE, StandbyNames.fenced(new Epoch(4)), true),
                                primary(PROMISE, StandbyNames.UNSATISFIABLE, true),
                                primary(PROMISE, RULE, false)))
                .map(data -> decide(data, KNOWN))
                .containsOnly(Result.FORBIDDEN);
    }

    @ParameterizedTest
    @CsvSource({
        "pgbaton_3_pg2, ALLOWED",
        "pgbaton_2_pg2, UNPROVEN",
        "pgbaton_3_pg3, UNPROVEN",
        "pgbaton_past_fork, UNPROVEN"
    })
    void shouldStartAStandbyThatFollowsItsEpochWithoutAnyResponse(String slot, Result expected) {
        // Given
        responses.clear();

        // When, Then
        assertThat(decide(standby(slot), KNOWN)).isEqualTo(expected);
    }

    @Test
    void shouldStartNoNodeWithoutTheTopologyWithAnObstacleOrAtANewAddress() {
        for (Data data : List.of(PRIMARY, STANDBY)) {
            // When, Then
            atOwnAddress = true;
            assertThat(decide(data, null)).isEqualTo(Result.UNPROVEN);
            assertThat(decide(data, KNOWN.withObstacle("two sites"))).isEqualTo(Result.UNPROVEN);
            atOwnAddress = false;
            assertThat(decide(data, KNOWN)).isEqualTo(Result.UNPROVEN);
        }
    }

    private Result decide(Data data, @Nullable LocalTopology known) {
        return new StartWithoutEtcd(data, known, _ -> atOwnAddress, _ -> responses)
                .decide()
                .result();
    }

    private static Data primary(Promise promise, StandbyNames names, boolean slots) {
        return new Data("pg1", promise, false, "", names, slots);
    }

    private static Data standby(String slot) {
        return new Data("pg2", PROMISE, true, slot, StandbyNames.UNSATISFIABLE, false);
    }

    private static ServerFacts facts(
            String address, String system, boolean standby, long promised) {
        return new ServerFacts(
                new ServerInstance(1, address + " 5432", "", ""),
                system,
                standby,
                0,
                true,
                new Epoch(promised));
    }
}

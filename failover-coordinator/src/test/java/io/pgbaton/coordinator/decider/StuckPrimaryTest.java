package io.pgbaton.coordinator.decider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Judgements;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.RecoveryRefused;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StuckPrimaryTest {

    private final Set<String> dialled = ConcurrentHashMap.newKeySet();
    private final FakeDecider decider =
            new FakeDecider((address, login, timeout) -> {
                dialled.add(address.node());
                throw new NodeException(NodeException.Kind.REFUSED, null, address + " refused");
            });
    private final StuckPrimary stuck =
            new StuckPrimary(
                    decider.context,
                    decider.journalStore,
                    new Refusals(decider.context, decider.journalStore),
                    decider::nanos);

    private static Judgement judgement(long lastedMillis) {
        return new Judgement(
                new Verdict.Stuck(Duration.ofMillis(lastedMillis)),
                Map.of(),
                "answers, but",
                List.of(),
                true,
                false,
                Set.of());
    }

    private boolean declaredFailed(long lastedMillis) {
        return stuck.redialOrDeclareFailed(
                FakeDecider.TOPOLOGY, judgement(lastedMillis), () -> true);
    }

    @Test
    void shouldMakeOnlyItsVotersReconnect() {
        // When
        boolean declaredFailed = declaredFailed(3_000);

        // Then
        assertThat(declaredFailed).isFalse();
        await().untilAsserted(() -> assertThat(dialled).containsExactlyInAnyOrder("pg1", "pg3"));
    }

    @Test
    void shouldLeaveTheVotersOfAHealthyPrimaryAlone() {
        // When
        boolean declaredFailed =
                stuck.redialOrDeclareFailed(
                        FakeDecider.TOPOLOGY,
                        Judgements.of(new Verdict.Healthy(), "answers"),
                        () -> true);

        // Then
        assertThat(declaredFailed).isFalse();
        assertThat(dialled).isEmpty();
    }

    /**
     * The primary still serves clients. If its voters could not reconnect and no failover were
     * possible, all writes would stop.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldDisconnectTheVotersOfAServingPrimaryOnlyForAFailover(boolean replaceable) {
        // Given
        Judgement shut =
                new Judgement(
                        new Verdict.NoLogins("no answer", null),
                        Map.of(),
                        "serves, but",
                        List.of(),
                        true,
                        false,
                        Set.of());

        // When
        stuck.redialOrDeclareFailed(FakeDecider.TOPOLOGY, shut, () -> replaceable);

        // Then
        if (replaceable) {
            await().untilAsserted(() -> assertThat(dialled).hasSize(2));
        } else {
            assertThat(dialled).isEmpty();
        }
    }

    @Test
    void shouldRefuseIfTheVotersDoNotComply() {
        // Given
        declaredFailed(3_000);
        await().untilAsserted(() -> assertThat(dialled).hasSize(2));

        // When
        await().until(() -> {
            decider.pass(Duration.ofSeconds(4));
            return declaredFailed(600_000) || !decider.reported.isEmpty();
        });

        // Then
        assertThat(decider.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        RecoveryRefused.class,
                        refused -> {
                            assertThat(refused.veto()).isEqualTo("too-few-reachable");
                            assertThat(refused.reason()).contains("made to reconnect");
                            assertThat(refused.nodes()).containsOnlyKeys("pg1", "pg3");
                        });
    }
}

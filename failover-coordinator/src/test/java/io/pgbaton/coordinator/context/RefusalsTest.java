package io.pgbaton.coordinator.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.events.AlertOpened;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RefusalsTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private final Refusals refusals = new Refusals(fixture.context, fixture.journalStore);

    @Test
    void shouldAlertOnceIfThereIsNoPrimaryForLong() {
        // Given
        refuse(Veto.TOO_FEW_REACHABLE);
        boolean early = !alerts().isEmpty();

        // When
        fixture.pass(Refusals.ALERT_DELAY);
        refuse(Veto.TOO_FEW_REACHABLE);
        refuse(Veto.TOO_FEW_REACHABLE);

        // Then
        assertThat(early).isFalse();
        assertThat(alerts()).containsExactly("too-few-reachable");
    }

    @Test
    void shouldNotAlertForABriefRefusal() {
        // Given
        refuse(Veto.TOO_FEW_REACHABLE);
        fixture.pass(Refusals.ALERT_DELAY);
        refusals.clear();

        // When
        refuse(Veto.TOO_FEW_REACHABLE);

        // Then
        assertThat(alerts()).isEmpty();
    }

    @Test
    void shouldAlertImmediatelyIfOnlyAnOperatorsCommandIsMissing() {
        // When
        refuse(Veto.ON_HOLD);
        fixture.pass(Refusals.ALERT_DELAY);
        refuse(Veto.ON_HOLD);

        // Then
        assertThat(alerts()).containsExactly("on-hold");
    }

    @Test
    void shouldResolveAnAlertWhoseRefusalWasNeverStored() {
        // Given: the previous decider lost its lease between the two writes
        Key<FiringAlert> key = Key.alert("orders", "not-adoptable", "orders");
        fixture.store.put(
                key,
                new FiringAlert("orders", "not-adoptable", "critical", "", "", DeciderFixture.NOW));

        // When
        new Refusals(fixture.alerting(), fixture.journalStore).clear();

        // Then
        await().until(() -> fixture.store.get(key).isEmpty());
    }

    private void refuse(Veto veto) {
        refusals.report(new Epoch(4), veto, veto.text(), Map.of());
    }

    private List<String> alerts() {
        return fixture.reported.stream()
                .filter(AlertOpened.class::isInstance)
                .map(reported -> ((AlertOpened) reported).alert())
                .toList();
    }
}

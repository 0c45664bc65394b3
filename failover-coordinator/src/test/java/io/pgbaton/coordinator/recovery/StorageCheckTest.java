package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the check that each node can store a setting. The primary r1 refuses connections, and r2
 * and r3 respond.
 */
class StorageCheckTest {

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final Promise promise = new Promise(Epoch.FIRST, fixture.journalStore.token());
    private final StorageCheck room =
            new StorageCheck(fixture.context, promise, List.of("r1", "r2", "r3"));

    @Test
    void shouldHaveEachNodeStoreThePromiseOfTheSealedEpoch() {
        // When
        var against = room.collectErrors();

        // Then
        assertThat(against).containsOnlyKeys("r1");
        assertThat(fixture.r2.files).containsEntry(Promise.SETTING, promise.toString());
        assertThat(fixture.r3.files).containsEntry(Promise.SETTING, promise.toString());
    }

    @Test
    void shouldWriteTheFileEvenIfThePromiseIsAlreadyStored() {
        // Given
        fixture.r2.files.put(Promise.SETTING, promise.toString());
        fixture.r2.denied.add(Promise.SETTING);

        // Then
        assertThat(room.collectErrors().get("r2")).contains("permission denied");
    }

    /** I12: a promise never decreases. */
    @Test
    void shouldNotLowerAPromise() {
        // Given
        fixture.r2.files.put(Promise.SETTING, "9_9");

        // When
        var against = room.collectErrors();

        // Then
        assertThat(against.get("r2")).contains("9_9");
        assertThat(fixture.r2.files).containsEntry(Promise.SETTING, "9_9");
    }

    @Test
    void shouldReportNodesThatCannotStoreASetting() {
        // When
        SwitchoverReport report = room.checkAndReport(new SwitchoverReport("r1", "r2", List.of()));

        // Then
        assertThat(report.to()).isEqualTo("r2");
        assertThat(report.failedChecks())
                .singleElement()
                .satisfies(check -> {
                    assertThat(check.name()).isEqualTo("room");
                    assertThat(check.detail()).contains("r1=");
                });
    }
}

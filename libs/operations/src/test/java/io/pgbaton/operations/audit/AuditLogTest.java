package io.pgbaton.operations.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AuditLogTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Key<RestartRequest> KEY = Key.restart("orders");

    private final MemoryStore store = new MemoryStore();
    private final AuditLog log = new AuditLog(store, "orders");

    @Test
    void shouldKeepAResultWhenADryRunReplacesTheRequest() {
        // Given
        store.put(KEY, submit(false).ended(RestartRequest.State.REFUSED, "on hold"));

        // When
        submit(true);

        // Then
        assertThat(entries())
                .extracting(OperationRecord::result, OperationRecord::detail)
                .containsExactly(tuple(OperationResult.REFUSED, "on hold"));
    }

    @Test
    void shouldReportALostResultAsUnknown() {
        // Given
        submit(false);

        // When
        store.put(KEY, RestartRequest.request("not in the audit log", "bob", null, false, NOW));

        // Then
        assertThat(entries())
                .extracting(OperationRecord::result)
                .containsExactly(OperationResult.UNKNOWN);
    }

    @Test
    void shouldSkipABrokenEntry() {
        // Given
        store.put(new Key<>(AuditKeys.ENTRIES + "orders/x", String.class), "broken");

        // When
        submit(false);

        // Then
        assertThat(entries())
                .extracting(OperationRecord::result)
                .containsExactly(OperationResult.PENDING);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNCHANGED", "REFUSED"})
    void shouldNotLetARepeatedApplyDisplaceOtherEntries(OperationResult repeated) {
        // Given
        add(AuditLog.RETAINED + 2, NOW, OperationResult.SUCCEEDED);
        add(AuditLog.RETAINED_WITHOUT_CHANGE + 2, NOW.plus(Duration.ofDays(1)), repeated);

        // When
        log.trim();

        // Then
        assertThat(entries())
                .hasSize(AuditLog.RETAINED + AuditLog.RETAINED_WITHOUT_CHANGE)
                .first()
                .extracting(OperationRecord::time)
                .isEqualTo(NOW.plusSeconds(2));
        assertThat(store.list(AuditKeys.QUEUE).entries()).hasSameSizeAs(entries());
    }

    @ParameterizedTest
    @CsvSource({
        "UPGRADE_START, BUILDING, PENDING",
        "UPGRADE_START, FOLLOWING, SUCCEEDED",
        "UPGRADE_START, OVER, CANCELED",
        "UPGRADE_SWITCHOVER, ASKED, PENDING",
        "UPGRADE_SWITCHOVER, FOLLOWING, FAILED",
        "UPGRADE_SWITCHBACK, EXCHANGED, SUCCEEDED",
        "UPGRADE_CANCEL, REMOVING, PENDING",
        "UPGRADE_CANCEL, OVER, SUCCEEDED"
    })
    void shouldDeriveTheResultOfAnUpgradeStepWhileTheOldVersionIsActive(
            OperationType step, MajorUpgrade.State state, OperationResult expected) {
        MajorUpgrade upgrade =
                MajorUpgrade.request("u", "ann", NOW, 17, 18, "file", "pg2-18", "pg1")
                        .withState(state, null);
        assertThat(
                        RequestResults.update(
                                        OperationRecord.of(
                                                step, Requester.selfDeclared("ann", null), NOW, ""),
                                        upgrade)
                                .result())
                .isEqualTo(expected);
    }

    private List<OperationRecord> entries() {
        return log.list(Instant.EPOCH, Integer.MAX_VALUE);
    }

    private void add(int count, Instant first, OperationResult result) {
        for (int i = 0; i < count; i++) {
            Requester requester = Requester.selfDeclared("ann", null);
            log.commit(
                    OperationRecord.of(OperationType.APPLY, requester, first.plusSeconds(i), "")
                            .withResult(result, null),
                    requester,
                    List.of());
        }
    }

    private RestartRequest submit(boolean dryRun) {
        Requester requester = Requester.selfDeclared("ann", null);
        RestartRequest request = RestartRequest.request(requester.id(), "ann", null, dryRun, NOW);
        assertThat(
                        log.submit(
                                OperationRecord.of(OperationType.RESTART, requester, NOW, "")
                                        .asDryRun(dryRun),
                                requester,
                                KEY,
                                store.get(KEY),
                                request))
                .isPresent();
        return request;
    }
}

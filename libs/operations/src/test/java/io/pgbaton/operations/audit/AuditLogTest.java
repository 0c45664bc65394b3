package io.pgbaton.operations.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.AuditEntry;
import io.pgbaton.cluster.domain.AuditEntry.Result;
import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Store;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditLogTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Key<RestartRequest> KEY = Key.restart("orders");
    private final Store store = new MemoryStore();
    private final AuditLog log = new AuditLog(store, "orders");

    @Test
    void shouldKeepAResultWhenADryRunReplacesTheRequest() {
        // Given
        RestartRequest request = submit("a", false);
        overwrite(request.ended(RestartRequest.State.REFUSED, "on hold"));
        // When
        submit("b", true);
        // Then
        assertThat(log.entries()).extracting(AuditEntry::result).containsExactly(Result.REFUSED);
    }

    @Test
    void shouldReportALostResultAsUnknown() {
        // Given
        submit("a", false);
        // When
        overwrite(RestartRequest.request("b", "bob", null, false, NOW));
        // Then
        assertThat(log.entries()).extracting(AuditEntry::result).containsExactly(Result.UNKNOWN);
    }

    @Test
    void shouldAcceptARequestDespiteABrokenEntry() {
        // Given
        store.commit(
                null,
                List.of(
                        Change.create(
                                new Key<>(Key.auditPrefix("orders") + "x", String.class),
                                "broken")));
        // When
        submit("a", false);
        // Then
        assertThat(log.entries()).extracting(AuditEntry::result).containsExactly(Result.PENDING);
    }

    @Test
    void shouldKeepOnlyTheNewestEntries() {
        // Given
        for (int i = 0; i < AuditLog.RETAINED; i++) {
            AuditEntry old =
                    AuditEntry.succeeded(NOW.minusSeconds(i + 1L), "hold", "ann", null, "");
            store.commit(null, List.of(Change.create(Key.audit("orders", old.id()), old)));
        }
        // When
        submit("a", false);
        // Then
        assertThat(log.entries()).hasSize(AuditLog.RETAINED);
        assertThat(log.entries().getLast().id()).isEqualTo("a");
    }

    private RestartRequest submit(String id, boolean dryRun) {
        RestartRequest request = RestartRequest.request(id, "ann", null, dryRun, NOW);
        assertThat(log.submit(KEY, store.get(KEY), request)).isTrue();
        return request;
    }

    private void overwrite(RestartRequest request) {
        store.commit(null, List.of(Change.put(KEY, store.get(KEY), request)));
    }
}

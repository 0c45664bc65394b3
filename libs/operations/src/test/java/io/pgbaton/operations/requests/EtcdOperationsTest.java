package io.pgbaton.operations.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.requests.OperationRequest.Switchover;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests requesting, repeating, following and canceling operations, with this test as the decider.
 */
class EtcdOperationsTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");
    private static final Key<SwitchoverRequest> KEY = Key.switchover("orders");
    private static final Switchover SWITCHOVER =
            Switchover.of("kernel update", false, "pg2", null, null);

    private final MemoryStore store =
            new MemoryStore()
                    .put(
                            Key.spec("orders"),
                            new StoredSpec(ClusterFiles.text(2, "pg%d", "pg%d", ""), "ann", NOON));
    private Instant now = NOON;
    private final EtcdOperations operations = new EtcdOperations(store, "orders", () -> now);

    @Test
    void shouldSubmitNoRequestForAnUndeclaredNode() {
        assertThatThrownBy(() ->
                        operations.submit(Switchover.of(null, false, "pg3", null, null), "ann"))
                .hasMessageStartingWith("pg3 is not in the cluster file of orders");
        assertThat(store.applied()).isZero();
    }

    @Test
    void shouldRefuseARequestForAnotherEpoch() {
        assertThatThrownBy(() ->
                        operations.submit(
                                new Switchover(null, false, null, null, null, false, null, 7L),
                                "ann"))
                .hasMessageContaining("not 7");
        assertThat(store.applied()).isZero();
    }

    @Test
    void shouldFollowTheRequestUntilItEnds() {
        // When
        OperationRecord ended =
                new OperationWait(operations, () -> now, millis -> refuse())
                        .run(SWITCHOVER, "ann", running -> {});

        // Then
        assertThat(ended.result()).isEqualTo(OperationResult.REFUSED);
        assertThat(ended.detail()).isEqualTo("on hold");
        assertThat(ended.reason()).isEqualTo("kernel update");
    }

    @Test
    void shouldReturnTheFirstResultToARetryAfterAnotherOperation() {
        // Given
        operations.submitOnce(SWITCHOVER, attempt("body"));
        refuse();
        String later = operations.submit(SWITCHOVER, "bob").id();

        // When
        OperationRecord retried = operations.submitOnce(SWITCHOVER, attempt("body"));

        // Then
        assertThat(retried.result()).isEqualTo(OperationResult.REFUSED);
        assertThat(store.get(KEY).orElseThrow().value().id()).isEqualTo(later);
        assertThatThrownBy(() -> operations.submitOnce(SWITCHOVER, attempt("other body")))
                .hasMessageContaining("different request");
    }

    @Test
    void shouldNotReleaseALaterHoldOnARetry() {
        // Given
        OperationRequest release = new OperationRequest.Release(null, false);
        operations.submitOnce(release, attempt("body"));
        operations.submit(new OperationRequest.PlaceHold("disk swap", null), "bob");

        // When
        operations.submitOnce(release, attempt("body"));

        // Then
        assertThat(store.get(Key.hold("orders"))).isPresent();
    }

    @Test
    void shouldCancelOnlyTheNamedOperation() {
        // Given
        String first = operations.submit(SWITCHOVER, "ann").id();
        operations.submit(new OperationRequest.Cancel("wrong day", first, false), "bob");
        String second = operations.submit(SWITCHOVER, "ann").id();

        // When, Then
        assertThatThrownBy(() ->
                        operations.submit(new OperationRequest.Cancel(null, first, false), "bob"))
                .hasMessageContaining("can no longer be canceled");
        assertThat(operations.get(first).result()).isEqualTo(OperationResult.CANCELED);
        assertThat(operations.get(second).result()).isEqualTo(OperationResult.PENDING);
    }

    @Test
    void shouldForceAFailoverOnlyWithTheLossOfARecentDryRun() {
        // Given
        OperationRecord dryRun =
                operations.submit(
                        new OperationRequest.Failover(null, true, "pg2", true, null), "ann");
        OperationRequest accept =
                new OperationRequest.Failover("pg1 is lost", false, null, false, dryRun.id());
        assertThatThrownBy(() -> operations.submit(accept, "bob"))
                .hasMessageContaining("successful dry run");
        store.put(
                Key.failover("orders"),
                dryRun.request(ForcedFailoverRequest.class)
                        .endedWithoutChange(
                                ForcedFailoverRequest.State.CHECKED,
                                null,
                                new FailoverReport(
                                        "pg1",
                                        "pg2",
                                        List.of(),
                                        List.of(),
                                        List.of("pg3"),
                                        null,
                                        null)));

        // When
        ForcedFailoverRequest forced =
                operations.submit(accept, "bob").request(ForcedFailoverRequest.class);

        // Then
        assertThat(forced.describe())
                .startsWith("forced by bob")
                .contains("only on pg3", "powered off", "pg1 is lost");
        store.put(
                Key.failover("orders"),
                forced.running(
                        Epoch.FIRST,
                        Objects.requireNonNull(
                                operations
                                        .get(dryRun.id())
                                        .request(ForcedFailoverRequest.class)
                                        .report())));
        assertThatThrownBy(() ->
                        operations.submit(
                                new OperationRequest.Failover(null, true, null, false, null),
                                "eve"))
                .hasMessageContaining("already requested by bob");
        now = NOON.plus(Duration.ofMinutes(16));
        assertThatThrownBy(() -> operations.submit(accept, "bob"))
                .hasMessageContaining("new dry run");
    }

    private static Requester attempt(String fingerprint) {
        return new Requester("first", "ci", "token", null, fingerprint);
    }

    private void refuse() {
        store.put(
                KEY,
                store.get(KEY)
                        .orElseThrow()
                        .value()
                        .endedWithoutChange(SwitchoverRequest.State.REFUSED, "on hold", null));
    }
}

package io.pgbaton.connect.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.store.StoreUnavailable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the order and timing in which etcd members are tried, using stubbed calls. */
class EtcdMembersTest {

    private static final Duration BUDGET = Duration.ofMillis(300);

    private final EtcdTimings timings = EtcdTimings.defaults();
    private final EtcdMembers members = members(timings);
    private final List<EtcdMember> asked = new ArrayList<>();

    @AfterEach
    void close() {
        members.close();
    }

    @Test
    void shouldStartWithTheMemberThatRespondedMostRecently() {
        // Given
        members.callHedged("x", BUDGET, this::answer);

        // When
        members.callHedged("x", BUDGET, this::answer);

        // Then
        assertThat(asked).hasSize(2);
        assertThat(asked.get(1)).isSameAs(asked.get(0));
    }

    @Test
    void shouldTryTheNextMemberWhenOneDoesNotRespond() {
        // When
        EtcdMember answered =
                members.callHedged(
                        "x",
                        BUDGET,
                        member -> {
                            asked.add(member);
                            return asked.size() == 1
                                    ? new CompletableFuture<EtcdMember>()
                                    : CompletableFuture.completedFuture(member);
                        });

        // Then
        assertThat(asked).hasSize(2).doesNotHaveDuplicates();
        assertThat(members.inOrder().getFirst()).isSameAs(answered);
    }

    @Test
    @Timeout(60)
    void shouldTryTheNextMemberImmediatelyWhenOneFails() {
        // Given
        Duration never = Duration.ofHours(1);
        EtcdMembers unhedged =
                members(new EtcdTimings(never, never, never, never, never, never, never));

        // When
        unhedged.callHedged("x", never, member -> asked.size() < 2 ? fail(member) : answer(member));

        // Then
        assertThat(asked).hasSize(3).doesNotHaveDuplicates();
        unhedged.close();
    }

    @Test
    void shouldRetryAllMembersUntilTheTimeBudgetIsSpent() {
        assertThatThrownBy(() -> members.callHedged("get x", BUDGET, this::fail))
                .isInstanceOf(StoreUnavailable.class)
                .hasMessageContaining("get x");
        assertThat(asked).hasSizeBetween(9, 60);
    }

    @Test
    void shouldTryAPersistentlyFailingMemberLessOften() {
        assertThat(members.retryDelay(Duration.ZERO)).isEqualTo(timings.pause());
        assertThat(members.retryDelay(Duration.ofSeconds(1))).isEqualTo(Duration.ofMillis(50));
        assertThat(members.retryDelay(Duration.ofHours(1))).isEqualTo(Duration.ofMillis(200));
    }

    @Test
    void shouldNotRetryARequestThatEtcdRefused() {
        assertThatThrownBy(() ->
                        members.callHedged(
                                "x",
                                BUDGET,
                                member -> refused(Status.INVALID_ARGUMENT, "bad", true)))
                .isInstanceOf(CallFailed.class);
    }

    @Test
    void shouldNotSendATransactionTwiceWhenItMayHaveBeenApplied() {
        // Given
        AtomicInteger sent = new AtomicInteger();

        // Then
        assertThatThrownBy(() ->
                        members.callAtMostOnce(
                                "commit",
                                member -> {
                                    sent.incrementAndGet();
                                    return failed(Status.DEADLINE_EXCEEDED, true);
                                }))
                .isInstanceOf(StoreUnavailable.class)
                .hasMessageContaining("may have been applied");
        assertThat(sent).hasValue(1);
    }

    @Test
    void shouldSendATransactionToTheNextWhenItSurelyWasNotApplied() {
        // When
        EtcdMember answered =
                members.callAtMostOnce(
                        "commit", member -> asked.size() < 2 ? fail(member) : answer(member));

        // Then
        assertThat(asked).hasSize(3).last().isSameAs(answered);
    }

    static EtcdMembers members(EtcdTimings timings) {
        return new EtcdMembers(
                IntStream.rangeClosed(1, 3)
                        .mapToObj(i -> Endpoint.parse("127.0.0." + i + ":1"))
                        .map(endpoint -> new EtcdMember(endpoint, EtcdAccess.OPEN, timings))
                        .toList(),
                timings);
    }

    private CompletableFuture<EtcdMember> answer(EtcdMember member) {
        asked.add(member);
        return CompletableFuture.completedFuture(member);
    }

    private CompletableFuture<EtcdMember> fail(EtcdMember member) {
        asked.add(member);
        return failed(Status.UNAVAILABLE, false);
    }

    private static CompletableFuture<EtcdMember> failed(Status status, boolean sent) {
        return CompletableFuture.failedFuture(new CallFailed("h:1", status, sent));
    }

    private static CompletableFuture<EtcdMember> refused(Status status, String text, boolean sent) {
        return failed(status.withDescription("etcdserver: " + text), sent);
    }
}

package io.pgbaton.connect.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CachedNameTest {
    private static final List<InetAddress> FIRST = List.of(InetAddress.ofLiteral("10.0.0.1"));
    private static final List<InetAddress> SECOND = List.of(InetAddress.ofLiteral("10.0.0.2"));
    private static final String TIMEOUT = "db1: Temporary failure in name resolution";
    private static final String UNKNOWN = "db1: Name or service not known";

    private final Queue<Runnable> running = new ArrayDeque<>();
    private CachedName.Lookup dns = _ -> FIRST;
    private long nanos;
    private final CachedName name =
            new CachedName("db1", host -> dns.addresses(host), running::add, () -> nanos);

    @Test
    void shouldLookUpOnlyInTheBackground() {
        // When
        CompletableFuture<List<InetAddress>> answer = name.addresses();

        // Then
        assertThat(answer).isNotDone();
        answer(FIRST);
        assertThat(answer).isCompletedWithValue(FIRST);
        assertThat(name.resolves()).isTrue();
    }

    @Test
    void shouldNotWaitForALookupOnceAnAddressIsKnown() {
        // Given
        resolveOnce();

        // When: the next lookup hangs
        pass(CachedName.REFRESH_IDLE);
        pass(Duration.ofHours(1));

        // Then
        assertThat(name.addresses()).isCompletedWithValue(FIRST);
        assertThat(running).hasSize(1);
        assertThat(name.resolves()).isFalse();
    }

    @Test
    void shouldKeepTheLastAddressAfterAnyFailure() {
        // Given
        resolveOnce();

        for (String error : List.of(TIMEOUT, UNKNOWN)) {
            // When
            pass(CachedName.REFRESH_IDLE);
            fail(error);

            // Then
            assertThat(name.addresses()).isCompletedWithValue(FIRST);
            assertThat(name.resolves()).isFalse();
        }
    }

    @Test
    void shouldNoticeANewAddressOfANameInUse() {
        // Given
        List<List<InetAddress>> changes = new ArrayList<>();
        name.onChange(changes::add);
        resolveOnce();

        // When
        pass(CachedName.REFRESH_IN_USE);
        assertThat(name.addresses()).isCompletedWithValue(FIRST);
        answer(SECOND);

        // Then
        assertThat(name.addresses()).isCompletedWithValue(SECOND);
        assertThat(changes).containsExactly(FIRST, SECOND);
    }

    @Test
    void shouldUseTheFallbackOnlyWhileDnsDoesNotAnswer() {
        // Given
        name.fallBackTo(SECOND);
        CompletableFuture<List<InetAddress>> answer = name.addresses();
        assertThat(answer).isNotDone();

        // When
        pass(CachedName.TIMEOUT);

        // Then
        assertThat(answer).isCompletedWithValue(SECOND);
        answer(FIRST);
        assertThat(name.addresses()).isCompletedWithValue(FIRST);
    }

    @Test
    void shouldNotUseTheFallbackForANameThatDoesNotExist() {
        // Given
        name.fallBackTo(SECOND);
        CompletableFuture<List<InetAddress>> answer = name.addresses();

        // When
        fail(UNKNOWN);

        // Then
        assertThat(answer).isCompletedExceptionally();
    }

    @Test
    void shouldRepeatAnUnansweredFirstLookupInParallel() {
        // Given
        CompletableFuture<List<InetAddress>> answer = name.addresses();

        // When
        for (int i = 0; i < 10; i++) {
            pass(CachedName.TIMEOUT);
        }

        // Then
        assertThat(running).hasSize(4);
        answer(FIRST);
        assertThat(answer).isCompletedWithValue(FIRST);
    }

    @Test
    void shouldResolveANameThatAppearsLater() {
        // Given
        CompletableFuture<List<InetAddress>> early = name.addresses();
        fail(UNKNOWN);

        // When
        pass(CachedName.TIMEOUT);
        CompletableFuture<List<InetAddress>> later = name.addresses();
        answer(FIRST);

        // Then
        assertThat(early).isCompletedExceptionally();
        assertThat(later).isCompletedWithValue(FIRST);
    }

    private void resolveOnce() {
        name.maintain();
        answer(FIRST);
    }

    private void answer(List<InetAddress> addresses) {
        dns = _ -> addresses;
        running.remove().run();
    }

    private void fail(String error) {
        dns =
                _ -> {
                    throw new UnknownHostException(error);
                };
        running.remove().run();
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
        name.maintain();
    }
}

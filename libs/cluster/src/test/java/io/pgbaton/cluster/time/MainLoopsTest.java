package io.pgbaton.cluster.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MainLoopsTest {

    private final MainLoops loops = new MainLoops();
    private final AtomicInteger exits = new AtomicInteger();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AfterEach
    void release() {
        released.complete(true);
    }

    @Test
    void shouldReportABlockedLoopAndExitLater() {
        // Given
        start(Thread.State.WAITING, _ -> released.join());

        // When, Then
        check(MainLoops.STOPPED_AFTER - 1);
        assertThat(loops.stopped()).isEmpty();
        check(1);
        assertThat(loops.stopped()).containsExactly("decider");
        check(MainLoops.EXIT_AFTER - MainLoops.STOPPED_AFTER - 1);
        assertThat(exits).hasValue(0);
        check(1);
        assertThat(exits).hasValue(1);
    }

    @Test
    void shouldReportALoopWhoseThreadHasDied() {
        // Given
        start(
                Thread.State.TERMINATED,
                _ -> {
                    throw new StackOverflowError();
                });

        // When
        check(MainLoops.STOPPED_AFTER);

        // Then
        assertThat(loops.stopped()).containsExactly("decider");
    }

    @Test
    void shouldNotReportALoopThatWaitsForASlowServer() {
        // Given
        Thread thread = start(Thread.State.TIMED_WAITING, _ -> Wait.sleep(Duration.ofHours(1)));

        // When
        check(MainLoops.EXIT_AFTER);
        thread.interrupt();

        // Then
        assertThat(loops.stopped()).isEmpty();
        assertThat(exits).hasValue(0);
    }

    @Test
    void shouldRecoverWhenAnotherThreadReportsProgress() {
        // Given
        CompletableFuture<Runnable> progress = new CompletableFuture<>();
        start(
                Thread.State.WAITING,
                advance -> {
                    progress.complete(advance);
                    released.join();
                });
        check(MainLoops.STOPPED_AFTER);

        // When
        progress.join().run();
        check(1);

        // Then
        assertThat(loops.stopped()).isEmpty();
    }

    @Test
    void shouldForgetALoopThatHasReturned() {
        // Given
        start(Thread.State.TERMINATED, _ -> {});

        // When
        check(MainLoops.EXIT_AFTER);

        // Then
        assertThat(loops.stopped()).isEmpty();
    }

    private Thread start(Thread.State expected, Consumer<Runnable> body) {
        Thread thread =
                Thread.ofVirtual()
                        .name("decider")
                        .uncaughtExceptionHandler((_, _) -> {})
                        .start(() -> loops.watch(body));
        await().dontCatchUncaughtExceptions().until(() -> thread.getState() == expected);
        return thread;
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            loops.check(exits::incrementAndGet);
        }
    }
}

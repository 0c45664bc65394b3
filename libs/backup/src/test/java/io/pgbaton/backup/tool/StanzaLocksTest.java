package io.pgbaton.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StanzaLocksTest {

    private final StanzaLocks turns = new StanzaLocks();
    private final List<String> done = new ArrayList<>();

    @Test
    void shouldNotCreateAStanzaThatIsInUse() {
        // When
        turns.runLockingCommand(
                "orders",
                () -> {
                    turns.createUnlessInUse("orders", () -> done.add("makes orders"));
                    turns.createUnlessInUse("invoices", () -> done.add("makes invoices"));
                });
        turns.createUnlessInUse("orders", () -> done.add("makes orders later"));

        // Then
        assertThat(done).containsExactly("makes invoices", "makes orders later");
    }

    @Test
    void shouldNeverLockAStanzaTwice() {
        // Given
        AtomicInteger locks = new AtomicInteger();
        AtomicInteger clashes = new AtomicInteger();
        CountDownLatch all = new CountDownLatch(2);
        Runnable command =
                () -> {
                    if (locks.incrementAndGet() > 1) {
                        clashes.incrementAndGet();
                    }
                    Thread.yield();
                    locks.decrementAndGet();
                };

        // When
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            threads.execute(() -> together(all, () -> turns.createUnlessInUse("orders", command)));
            threads.execute(() -> together(all, () -> turns.runLockingCommand("orders", command)));
        }

        // Then
        assertThat(clashes).hasValue(0);
    }

    private static void together(CountDownLatch all, Runnable work) {
        all.countDown();
        try {
            all.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        for (int i = 0; i < 2000; i++) {
            work.run();
        }
    }
}

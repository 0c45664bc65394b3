package io.pgbaton.coordinator.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class KafkaFallbackTest {

    private final AtomicBoolean needed = new AtomicBoolean();
    private final AtomicInteger open = new AtomicInteger();
    private final KafkaFallback fallback =
            new KafkaFallback(
                    needed::get,
                    () -> {
                        open.incrementAndGet();
                        return open::decrementAndGet;
                    });

    @Test
    void shouldRunForAsLongAsItIsNeeded() {
        // When
        needed.set(true);
        look(KafkaFallback.TIMEOUT);
        int during = open.get();
        look(KafkaFallback.TIMEOUT);
        int later = open.get();
        needed.set(false);
        look(KafkaFallback.TIMEOUT);

        // Then
        assertThat(during).isOne();
        assertThat(later).isOne();
        assertThat(open).hasValue(0);
    }

    /**
     * A brief need arises when a monitor restarts, or when a coordinator has just become the
     * decider.
     */
    @Test
    void shouldNotStartForABriefNeed() {
        // When
        for (int i = 0; i < 5; i++) {
            needed.set(true);
            look(KafkaFallback.TIMEOUT - 1);
            needed.set(false);
            look(1);
        }

        // Then
        assertThat(open).hasValue(0);
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            fallback.startOrStopConsumer();
        }
    }
}

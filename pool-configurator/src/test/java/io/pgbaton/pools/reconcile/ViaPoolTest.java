package io.pgbaton.pools.reconcile;

import static io.pgbaton.pools.reconcile.PoolFixture.soon;
import static io.pgbaton.pools.reconcile.PoolFixture.still;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.events.PoolResumed;
import io.pgbaton.pools.Declarations;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests that a PgBouncer in front of another pool resumes its clients only after that pool has been
 * rerouted.
 */
class ViaPoolTest {

    @AutoClose private final PoolFixture fixture = new PoolFixture();
    private final MemoryPgBouncer pgbouncer = fixture.pgbouncer;
    private final Behind behind = new Behind();

    /**
     * The pool behind may be unmanageable, for example because of a wrong password, and that must
     * not block clients.
     */
    @Test
    void shouldNotChangeThePoolUntilThePoolBehindWasRoutedOnce() {
        // Given
        fixture.before(behind);

        // When
        fixture.declare(Declarations.of(1, "pg1").build());

        // Then
        still(() -> assertThat(pgbouncer.log()).isEmpty());
        behind.ledTo(1);
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(1)));
    }

    @Test
    void shouldQueueClientsFromJournalStartUntilThePoolBehindReachesTheNewPrimary() {
        // Given
        fixture.before(behind);
        behind.ledTo(1);
        fixture.declare(Declarations.of(1, "pg1").build());
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(1)));
        fixture.declare(Declarations.of(1, "pg1").switchover(2).build());
        soon(() -> assertThat(pgbouncer.paused()).isNotEmpty());

        // When
        fixture.declare(Declarations.of(2, "pg2").build());

        // Then
        still(() -> assertThat(pgbouncer.paused()).isNotEmpty());
        assertThat(fixture.recorded()).isEqualTo(new Epoch(1));
        assertThat(fixture.published(PoolResumed.class)).isEmpty();
        behind.ledTo(2);
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(2)));
        assertThat(pgbouncer.paused()).isEmpty();
    }

    private static final class Behind implements ViaPool {
        private Consumer<Epoch> listener = epoch -> {};

        void ledTo(long epoch) {
            listener.accept(new Epoch(epoch));
        }

        @Override
        public void follow(Consumer<Epoch> led) {
            listener = led;
        }

        @Override
        public void close() {}
    }
}

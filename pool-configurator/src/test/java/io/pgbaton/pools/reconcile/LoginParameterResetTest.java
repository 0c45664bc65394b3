package io.pgbaton.pools.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.pools.domain.PoolUse;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoginParameterResetTest {
    private static final PoolUse STARVED = new PoolUse("orders", 4, 0, 0, 0);
    private static final PoolUse BUSY = new PoolUse("orders", 4, 20, 0, 0);
    private static final PoolUse IDLE = new PoolUse("orders", 0, 0, 1, 0);
    private static final PoolUse EMPTY = new PoolUse("orders", 0, 0, 0, 0);

    private Instant now = Instant.EPOCH;
    private final LoginParameterReset reset = new LoginParameterReset(() -> now);

    @Test
    void shouldReconnectOnceAfterServerLoginsHaveFailedForAWhile() {
        assertThat(after(0, BUSY)).isEmpty();
        assertThat(after(1, STARVED)).isEmpty();
        assertThat(after(60, STARVED)).isEmpty();
        assertThat(after(1, EMPTY)).isEmpty();

        assertThat(after(1, IDLE)).containsExactly("orders");
        assertThat(after(1, IDLE)).isEmpty();
    }

    @Test
    void shouldReconnectWhenLoginsRecoverJustAfterTheConfiguratorStarts() {
        assertThat(after(0, STARVED)).isEmpty();
        assertThat(after(1, BUSY)).containsExactly("orders");
    }

    @Test
    void shouldKeepTheConnectionsAfterAShortWaitOrUnderLoad() {
        assertThat(after(0, BUSY)).isEmpty();
        assertThat(after(60, BUSY)).isEmpty();
        assertThat(after(1, STARVED)).isEmpty();
        assertThat(after(1, BUSY)).isEmpty();
    }

    @Test
    void shouldReconnectAnUnusedPoolOnlyWhenTheConfiguratorStarts() {
        assertThat(after(0, IDLE)).containsExactly("orders");
        assertThat(after(60, IDLE)).isEmpty();
    }

    @Test
    void shouldKeepTheFirstConnectionsOfAPoolThatWasEmpty() {
        assertThat(after(0, EMPTY)).isEmpty();
        assertThat(after(1, STARVED)).isEmpty();
        assertThat(after(1, EMPTY)).isEmpty();
        assertThat(after(60, STARVED)).isEmpty();
        assertThat(after(1, IDLE)).isEmpty();
    }

    private List<String> after(int seconds, PoolUse use) {
        now = now.plusSeconds(seconds);
        return reset.databasesToReconnect(
                List.of("orders"), List.of(use, new PoolUse("other", 1, 0, 0, 0)));
    }
}

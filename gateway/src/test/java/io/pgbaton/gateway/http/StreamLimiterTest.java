package io.pgbaton.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.gateway.problem.Problem;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.Cancellable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamLimiterTest {

    private final StreamLimiter streamLimiter = new StreamLimiter();

    @Test
    void shouldServeNoMoreThanItsLimitAtATime() {
        // Given
        List<Cancellable> streams = new ArrayList<>();
        for (int i = 0; i < StreamLimiter.MAX_STREAMS; i++) {
            streams.add(follow());
        }

        // When, Then
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(this::follow)
                .satisfies(problem -> assertThat(problem.status()).isEqualTo(503));
        streams.getFirst().cancel();
        assertThat(follow()).isNotNull();
    }

    private Cancellable follow() {
        return streamLimiter.admit(Multi.createFrom().nothing()).subscribe().with(item -> {});
    }
}

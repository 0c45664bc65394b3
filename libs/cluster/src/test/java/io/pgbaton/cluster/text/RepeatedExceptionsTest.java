package io.pgbaton.cluster.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RepeatedExceptionsTest {

    private final RepeatedExceptions filter = new RepeatedExceptions();
    private final Exception bug = new IllegalStateException("no topology");

    @Test
    void shouldLogAnExceptionOnceInTenMinutes() {
        assertThat(logs(0, "orders", bug)).isTrue();
        assertThat(logs(599, "orders", bug)).isFalse();
        assertThat(logs(600, "orders", bug)).isTrue();
    }

    @Test
    void shouldLogAnotherClusterAndAnotherException() {
        assertThat(logs(0, "orders", bug)).isTrue();
        assertThat(logs(1, "billing", bug)).isTrue();
        assertThat(logs(2, "orders", new IllegalStateException("no topology"))).isTrue();
    }

    @Test
    void shouldLogEveryRecordWithoutAnException() {
        assertThat(logs(0, "orders", null)).isTrue();
        assertThat(logs(1, "orders", null)).isTrue();
    }

    private boolean logs(int second, String cluster, @Nullable Exception thrown) {
        LogRecord record = new LogRecord(Level.SEVERE, "decider round failed cluster=%s");
        record.setParameters(new Object[] {cluster});
        record.setInstant(Instant.ofEpochSecond(second));
        record.setThrown(thrown);
        return filter.isLoggable(record);
    }
}

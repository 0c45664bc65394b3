package io.pgbaton.coordinator.decider;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.coordinator.domain.verdict.StorageError;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** The primary is pg2, at 10.0.0.2. Its voters are pg1 and pg3. */
class BrokenStorageTest {

    private static final String MESSAGE =
            "could not open file \"global/pg_filenode.map\": Permission denied";

    /** Whether the login from a node fails, given the statement that names its target. */
    private BiPredicate<String, String> fails = (_, sql) -> sql.contains("10.0.0.2");

    private String error = "FATAL:  " + MESSAGE;

    private final FakeDecider decider =
            new FakeDecider((address, _, _) ->
                    new FakeSession() {
                        @Override
                        public Rows query(String sql, Duration timeout) {
                            String value = "t";
                            if (sql.startsWith("select pgbaton.test_replication_login")) {
                                value = fails.test(address.node(), sql) ? error : null;
                            }
                            return new Rows(
                                    List.of("value"), List.of(Collections.singletonList(value)));
                        }
                    });
    private final BrokenStorage storage =
            new BrokenStorage(decider.context, decider.journalStore, decider::nanos, Runnable::run);

    @Test
    void shouldDeclareFailedOnlyWhileALastingErrorIsConfirmedByTheVoters() {
        assertThat(isDeclaredFailedAfter(9)).isFalse();
        assertThat(isDeclaredFailedAfter(10)).isTrue();
        assertThat(storage.testOrDeclareFailed(FakeDecider.TOPOLOGY, new Verdict.Healthy()))
                .isFalse();
        assertThat(isDeclaredFailedAfter(10)).as("an earlier confirmation").isFalse();
    }

    @Test
    void shouldNotDeclareFailedIfTheVotersCanLogIn() {
        // Given
        fails = (_, _) -> false;

        // Then
        assertThat(isDeclaredFailedAfter(60)).isFalse();
    }

    @Test
    void shouldNotDeclareFailedIfEveryNodeGivesTheError() {
        // Given
        fails = (_, _) -> true;

        // Then
        assertThat(isDeclaredFailedAfter(60)).isFalse();
    }

    @Test
    void shouldNotDeclareFailedIfTheVotersGetAnotherError() {
        // Given
        error = "FATAL:  password authentication failed";

        // Then
        assertThat(isDeclaredFailedAfter(60)).isFalse();
    }

    @Test
    void shouldNeedAsManyVotersAsAPromotion() {
        // Given
        BiPredicate<String, String> atPrimary = fails;
        fails = atPrimary.and((from, _) -> from.equals("pg1"));

        // When
        boolean byOne = isDeclaredFailedAfter(60);
        fails = atPrimary;
        decider.pass(Duration.ofSeconds(10));

        // Then
        assertThat(byOne).isFalse();
        assertThat(isDeclaredFailedAfter(70)).isTrue();
    }

    private boolean isDeclaredFailedAfter(int seconds) {
        return storage.testOrDeclareFailed(
                FakeDecider.TOPOLOGY,
                new Verdict.NoLogins(
                        MESSAGE, new StorageError(MESSAGE, Duration.ofSeconds(seconds))));
    }
}

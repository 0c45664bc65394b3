package io.pgbaton.connect.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RetryGateTest {

    private final RetryGate gate = new RetryGate(0);

    @Test
    void shouldPassOneRequestASecondInALongOutageHoweverManyAreRetried() {
        long passed = LongStream.range(60_000, 120_000).filter(this::passesAt).count();

        assertThat(passed).isEqualTo(60);
    }

    @Test
    void shouldNotHoldBackASingleCallerDuringAnElection() {
        EtcdMembers members = EtcdMembersTest.members(EtcdTimings.defaults());

        for (long millis = 0;
                millis < 3000;
                millis += members.retryDelay(Duration.ofMillis(millis)).toMillis()) {
            assertThat(passesAt(millis)).as("after %d ms", millis).isTrue();
        }
        members.close();
    }

    /** Tries a request to a member that has been failing since time zero. */
    private boolean passesAt(long millis) {
        Duration failing = Duration.ofMillis(millis);
        return gate.tryPass(failing.toNanos(), failing);
    }
}

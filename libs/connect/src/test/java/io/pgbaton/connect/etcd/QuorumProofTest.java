package io.pgbaton.connect.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class QuorumProofTest {

    private long millis;
    private final QuorumProof proof =
            new QuorumProof(EtcdTimings.defaults(), () -> millis * 1_000_000);

    @Test
    void shouldNotAssumeAQuorumAtTheStart() {
        assertThat(proof.holds(false, Duration.ZERO)).isFalse();
        assertThat(proof.needsProbe()).isTrue();
    }

    @Test
    void shouldNeedNoProbeBetweenTheRenewalsOfARegistration() {
        proof.renew();

        millis += 2050;

        assertThat(proof.needsProbe()).isFalse();
    }

    @Test
    void shouldHoldUntilADueProbeHasHadItsTime() {
        proof.renew();

        millis += 4000;
        assertThat(proof.needsProbe()).isTrue();
        assertThat(proof.holds(false, Duration.ZERO)).isTrue();

        millis += 500;
        assertThat(proof.holds(false, Duration.ZERO)).isFalse();
        assertThat(proof.holds(false, Duration.ofSeconds(1))).isTrue();
    }

    @Test
    void shouldEndSoonerOnceEveryMemberHasFailed() {
        proof.renew();

        millis += 2000;
        assertThat(proof.holds(true, Duration.ZERO)).isTrue();

        millis += 200;
        assertThat(proof.holds(true, Duration.ZERO)).isFalse();
    }
}

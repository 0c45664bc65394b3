package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what pools and successor deciders conclude from a journal. */
class JournalStateTest {

    @ParameterizedTest
    @CsvSource({
        "PREPARING, false",
        "REVOKING, true",
        "PROMOTING, true",
        "SEALING, true",
        "READOPTING, true",
        "DONE, false",
        "ABANDONED, false"
    })
    void shouldBlockClientsOnlyWhileThePrimaryIsChanged(RecoveryPhase phase, boolean blocks) {
        // When, Then
        assertThat(Samples.journal(phase).blocksClients(Samples.adopted())).isEqualTo(blocks);
    }

    @Test
    void shouldNotBlockClientsOnceItsEpochIsSealed() {
        // When, Then
        assertThat(Samples.journal(RecoveryPhase.SEALING).blocksClients(Samples.topology()))
                .isFalse();
    }

    @Test
    void shouldHandOverTheSiteUntilTheBatonIsKnownToBeKept() {
        // When, Then
        assertThat(with().handingOverSite()).isFalse();
        assertThat(with(Journal.GIVING).handingOverSite()).isTrue();
        assertThat(with(Journal.GIVING, Journal.KEPT).handingOverSite()).isFalse();
    }

    @Test
    void shouldAwaitTheBatonUntilThePromotionBegins() {
        // When, Then
        assertThat(with().awaitingBaton()).isFalse();
        assertThat(with(Journal.AWAITING).awaitingBaton()).isTrue();
        assertThat(with(Journal.AWAITING, Journal.TAKING).awaitingBaton()).isFalse();
    }

    private static Journal with(String... steps) {
        Journal journal = Samples.journal(RecoveryPhase.PREPARING);
        for (String step : steps) {
            journal = journal.withStep(new Journal.Step(step, Samples.NOW, 0, null));
        }
        return journal;
    }
}

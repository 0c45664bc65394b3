package io.pgbaton.pools.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.pools.Declarations;
import org.junit.jupiter.api.Test;

class PoolDeclarationTest {

    @Test
    void shouldPreferTheSealedTopologyToAJournalThatIsStillOpen() {
        // When
        PoolDeclaration declaration =
                Declarations.of(2, "pg2").journal(2, RecoveryPhase.SEALING).build();
        // Then
        assertThat(declaration.pauseReason()).isNull();
    }

    @Test
    void shouldIgnoreASuspicionOfAnEarlierEpoch() {
        // When
        PoolDeclaration declaration = Declarations.of(2, "pg2").suspicion(1, "pg1", 9).build();
        // Then
        assertThat(declaration.pauseReason()).isNull();
    }

    /** Clients keep working while a switchover is still in its preparation phase. */
    @Test
    void shouldNotPauseClientsWhileASwitchoverIsPreparing() {
        // When
        PoolDeclaration preparing =
                Declarations.of(2, "pg2").journal(3, RecoveryPhase.PREPARING).build();
        PoolDeclaration revoking =
                Declarations.of(2, "pg2").journal(3, RecoveryPhase.REVOKING).build();

        // Then
        assertThat(preparing.pauseReason()).isNull();
        assertThat(revoking.pauseReason()).isNotNull();
    }

    @Test
    void shouldDeclareNothingWithoutATopology() {
        // When
        PoolDeclaration declaration = PoolDeclaration.of(Declarations.SPEC, null, null, null, 0);
        // Then
        assertThat(declaration).isEqualTo(PoolDeclaration.NONE);
    }
}

package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Rejoin;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloneAttemptsTest {

    private static final Epoch EPOCH = new Epoch(4);
    private static final Rejoin CLONED =
            new Rejoin("pg3", EPOCH, Rejoin.How.RECLONED, null, Instant.EPOCH, false);

    @TempDir private Path directory;

    @Test
    void shouldStopAfterTwoClonesThatNeverStreamed() {
        // When
        attempts(EPOCH, Optional.empty()).add(1);
        attempts(EPOCH, Optional.of(CLONED)).add(1);

        // Then
        assertThatThrownBy(attempts(EPOCH, Optional.of(CLONED))::requireOneMore)
                .hasMessageContainingAll("automatic recloning has stopped", "--reclone");
    }

    @Test
    void shouldStartOverInANewEpochOrAfterTheNodeHasStreamed() {
        // Given
        attempts(EPOCH, Optional.empty()).add(2);

        // Then
        assertThat(attempts(EPOCH.next(), Optional.empty()).count()).isZero();
        assertThat(attempts(EPOCH, Optional.of(CLONED.asPublished())).count()).isZero();
    }

    /** A base backup that fails leaves the record of the earlier rejoin in place. */
    @Test
    void shouldStartOverOnlyOnceForEachSuccessfulRejoin() {
        // When
        attempts(EPOCH, Optional.of(CLONED.asPublished())).add(1);
        attempts(EPOCH, Optional.of(CLONED.asPublished())).add(1);

        // Then
        assertThat(attempts(EPOCH, Optional.of(CLONED.asPublished())).count()).isEqualTo(2);
        assertThat(attempts(EPOCH, Optional.of(CLONED)).count()).isEqualTo(2);
    }

    private CloneAttempts attempts(Epoch epoch, Optional<Rejoin> last) {
        return CloneAttempts.of(directory.resolve("clones"), epoch, last);
    }
}

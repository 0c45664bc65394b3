package io.pgbaton.lab.fault;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.cluster.LabClusterFile;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BoundaryAgentTest {

    private static final Journal JOURNAL =
            Journal.begin(Epoch.FIRST, 1, Journal.Kind.FAILOVER, "pg1", "-", Instant.EPOCH);

    @Test
    void shouldIgnoreTheJournalsOfOtherClusters() {
        assertThatCode(() -> BoundaryAgent.committed(recoveryOf("another")))
                .doesNotThrowAnyException();
        assertThatCode(() -> BoundaryAgent.committed(recoveryOf(LabClusterFile.CLUSTER)))
                .as("it strikes, if it was started")
                .hasMessage("the agent was not started");
    }

    private static Change<?>[] recoveryOf(String cluster) {
        return new Change<?>[] {Change.create(Key.recovery(cluster), JOURNAL)};
    }
}

package io.pgbaton.operations.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.pod.PodReport;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestoreRequestsTest {

    private static final RecoveryTarget TARGET = new RecoveryTarget(null, null, 700L, null, null);

    private final MemoryStore store = new MemoryStore();

    @Test
    void shouldKeepATransactionAsTheRecoveryTarget() {
        // When
        Restoration planned = plan();

        // Then
        assertThat(planned.recoveryTarget()).isEqualTo(TARGET);
        assertThat(planned.until()).isNull();
    }

    @Test
    void shouldRefuseABatonCluster() {
        // Given
        new PodReport("1", "", null).store(store, "orders", PodReport.DATABASES);

        // When, Then
        assertThatThrownBy(this::plan)
                .isInstanceOf(RequestFailedException.class)
                .hasMessageContaining("create a BatonCluster with spec.restore");
    }

    private Restoration plan() {
        return new RestoreRequests(store, "orders", InstantSource.fixed(Instant.EPOCH))
                .plan(
                        ClusterSpecReader.read(
                                ClusterFiles.text(2, "pg%d", "pg%d", ""), "the test"),
                        new RestoreRequests.RestoreParameters(
                                Requester.selfDeclared("ann", null),
                                TARGET,
                                null,
                                Set.of(),
                                false));
    }
}

package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the login checks, with the control role c, the monitor role m and the replication role r.
 */
class LoginFitnessTest {

    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

    private final ClusterSpec spec = ClusterFiles.orders("pg%d", "10.0.0.%d", "");

    @Test
    void shouldReportRolesThatCanNoLongerLogIn() {
        // When
        List<ReadinessFinding> found =
                found(
                        new NodeFitness.Login("r", false, -1, null),
                        new NodeFitness.Login(null, false, -1, null));

        // Then
        assertThat(found)
                .containsExactly(
                        ReadinessFinding.unfit(
                                "pg1", "role r does not allow new connections: alter role r login"),
                        ReadinessFinding.unfit(
                                "pg1",
                                "database postgres does not allow new connections: alter database postgres with allow_connections true"));
    }

    @Test
    void shouldReportAConnectionLimitThatAFailoverWouldExceed() {
        assertThat(found(new NodeFitness.Login("r", true, 4, null))).isEmpty();
        assertThat(found(new NodeFitness.Login("r", true, 3, null)))
                .singleElement()
                .extracting(ReadinessFinding::text)
                .isEqualTo(
                        "role r has a limit of 3 connections, and a failover needs up to 4: alter"
                                + " role r connection limit -1");
        assertThat(found(new NodeFitness.Login("c", true, 7, null))).hasSize(1);
        assertThat(found(new NodeFitness.Login(null, true, 7, null))).hasSize(1);
    }

    @Test
    void shouldReportAPasswordBeforeItExpires() {
        // Given
        Instant end = NOW.plus(Duration.ofDays(14));

        // Then
        assertThat(found(new NodeFitness.Login("m", true, -1, end))).isEmpty();
        assertThat(found(new NodeFitness.Login("m", true, -1, end.minusSeconds(1))))
                .singleElement()
                .extracting(ReadinessFinding::text)
                .asString()
                .contains("expires on 2026-12-15", "alter role m valid until 'infinity'");
    }

    @Test
    void shouldBlockANodeOnWhichTheReplicationPasswordHasExpired() {
        assertThat(found(new NodeFitness.Login("r", true, -1, NOW.minusSeconds(1))))
                .extracting(ReadinessFinding::weight)
                .containsExactly(ReadinessFinding.Weight.UNFIT);
    }

    @Test
    void shouldNameTheSessionsThatOnlyASuperuserCanEnd() {
        // When
        List<ReadinessFinding> found =
                LoginFitness.of(
                        spec, "pg1", new NodeFitness.Logins(List.of(), List.of("7", "8")), NOW);

        // Then
        assertThat(found)
                .singleElement()
                .satisfies(defect -> {
                    assertThat(defect.weight()).isEqualTo(ReadinessFinding.Weight.STUCK);
                    assertThat(defect.text())
                            .endsWith(
                                    "select pg_terminate_backend(7)," + " pg_terminate_backend(8)");
                });
    }

    private List<ReadinessFinding> found(NodeFitness.Login... logins) {
        return LoginFitness.of(
                spec, "pg1", new NodeFitness.Logins(List.of(logins), List.of()), NOW);
    }
}

package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class StorageErrorTest {

    private static final String MESSAGE =
            "could not read block 3 in file \"base/5/1259\": Input/output error";

    @ParameterizedTest
    @ValueSource(strings = {"58030", "58P01", "XX001", "42501", "3D000", "22023"})
    void shouldRecognizeAnErrorThatStorageMayCause(String sqlState) {
        assertThat(StorageError.of(detail(sqlState), Duration.ZERO))
                .map(StorageError::message)
                .hasValue(MESSAGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"28P01", "28000", "53300", "53100", "55000", "57P03"})
    void shouldIgnoreOtherRejections(String sqlState) {
        assertThat(StorageError.of(detail(sqlState), Duration.ZERO)).isEmpty();
    }

    @Test
    void shouldFindTheSameMessageInLibpqsError() {
        // Given
        StorageError error = new StorageError(MESSAGE, Duration.ZERO);

        // Then
        assertThat(
                        error.isIn(
                                "connection to server failed: FATAL:  "
                                        + MESSAGE.replace("1259", "1249")))
                .isTrue();
        assertThat(error.isIn("connection to server failed: FATAL:  no pg_hba.conf entry"))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"ANSWERED", "REJECTED"})
    void shouldNeedAMajorityOfVantagesWhetherOrNotTheProbesFailToo(ProbeOutcome probes) {
        assertThat(seenBy(probes, "a", "b"))
                .hasValue(new StorageError(MESSAGE, Duration.ofSeconds(12)));
        assertThat(seenBy(probes, "a")).isEmpty();
    }

    private static Optional<StorageError> seenBy(ProbeOutcome probes, String... vantages) {
        EvidenceBuilder seen = new EvidenceBuilder().answered("pg1", "a", "b", "c");
        if (probes != ProbeOutcome.ANSWERED) {
            seen.outcome("pg1", probes, 9, 12_000, vantages);
        }
        seen.logins(
                "pg1",
                new NodeObserved.Logins(ProbeOutcome.REJECTED, 12_000, detail("58030")),
                vantages);
        return Optional.ofNullable(
                LoginEvidence.of(
                                ClusterFiles.orders("pg%d", "10.0.0.%d", "").failover(),
                                seen.evidence().of("pg1"))
                        .storage());
    }

    private static String detail(String sqlState) {
        return "pg1 ([::1]:5432): FATAL: %s (%s)".formatted(MESSAGE, sqlState);
    }
}

package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the detection of promises that etcd does not know. The newest epoch in etcd is 3, and the
 * decider's token is 50.
 */
class UnknownPromisesTest {

    private static final Promise NEWEST = new Promise(new Epoch(3), 50);

    private final UnknownPromises promises = new UnknownPromises();

    @ParameterizedTest
    @CsvSource({"2_900, false", "3_49, false", "3_50, false", "3_51, true", "4_1, true", ", false"})
    void shouldDetectPromisesThatTheCurrentEtcdCannotHaveIssued(String promised, boolean unknown) {
        // When
        SortedMap<String, Promise> above = look(promised);

        // Then
        assertThat(above.containsKey("pg2")).isEqualTo(unknown);
    }

    @Test
    void shouldNotForgetAPromiseWhoseNodeIsGone() {
        // Given
        look("4_1");

        // When
        SortedMap<String, Promise> above =
                promises.recordAndFindUnknown(
                        NEWEST, Fixtures.spec(3), new EvidenceBuilder().evidence());

        // Then
        assertThat(above).containsOnlyKeys("pg2");
    }

    @Test
    void shouldReportNothingOnceEtcdHasALaterEpoch() {
        // Given
        look("4_1");

        // When
        SortedMap<String, Promise> above =
                promises.recordAndFindUnknown(
                        new Promise(new Epoch(5), 50),
                        Fixtures.spec(3),
                        new EvidenceBuilder().evidence());

        // Then
        assertThat(above).isEmpty();
    }

    private SortedMap<String, Promise> look(String promised) {
        return promises.recordAndFindUnknown(
                NEWEST,
                Fixtures.spec(3),
                new EvidenceBuilder().state("pg2", NodeStates.promised(promised), "a").evidence());
    }
}

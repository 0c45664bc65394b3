package io.pgbaton.operations.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.UpgradeClusterFile;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.Requester;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

class UpgradeRequestsTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");
    private static final Key<MajorUpgrade> KEY = Key.majorUpgrade("orders");
    private static final String FILE = ClusterFiles.text(3, "pg%d", "db%d", "");

    private final MemoryStore store = new MemoryStore();
    private final UpgradeRequests upgrades =
            new UpgradeRequests(store, "orders", InstantSource.fixed(NOON));

    private MajorUpgrade started() {
        String next = new UpgradeClusterFile(17, 18).file(FILE);
        ClusterSpec spec = ClusterSpecReader.readStored(FILE);
        return upgrades.start(
                by("ann"), spec, "pg1", next, ClusterSpecReader.readStored(next), 17, 18);
    }

    private void write(MajorUpgrade upgrade) {
        Versioned<MajorUpgrade> found = store.get(KEY).orElseThrow();
        store.commit(null, List.of(Change.replace(KEY, found, upgrade)));
    }

    @Test
    void shouldBeginOnAnotherHostThanThePrimarys() {
        assertThat(started().first()).isEqualTo("pg2-18");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: orders | name: bills | declares bills",
                "pg2-18 | pg2 | pg2 (db2:5433) is already in use",
                "5433 | 5432 | pg1-18 (db1:5432) is already in use"
            })
    void shouldRefuseAFileThatWouldAffectTheActiveServers(
            String right, String wrong, String reported) {
        // Given
        String next = new UpgradeClusterFile(17, 18).file(FILE).replace(right, wrong);
        ClusterSpec spec = ClusterSpecReader.readStored(FILE);

        // When, Then
        assertThatThrownBy(() ->
                        upgrades.start(
                                by("ann"),
                                spec,
                                "pg1",
                                next,
                                ClusterSpecReader.readStored(next),
                                17,
                                18))
                .isInstanceOf(RequestFailedException.class)
                .hasMessageContaining(reported);
        assertThat(store.get(KEY)).isEmpty();
    }

    @Test
    void shouldRequireARestartCommandThatDistinguishesTheVersions() {
        // Given
        String file =
                FILE
                        + "  restart: { command: [ssh, \"{host}\", systemctl, restart, postgresql] }\n";
        String next = new UpgradeClusterFile(17, 18).file(file);

        // When, Then
        assertThatThrownBy(() ->
                        upgrades.start(
                                by("ann"),
                                ClusterSpecReader.readStored(file),
                                "pg1",
                                next,
                                ClusterSpecReader.readStored(next),
                                17,
                                18))
                .hasMessageContaining("postgresql@17-main");
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"FOLLOWING", "OVER"})
    void shouldSwitchSidesOnlyIfTheOtherSideIsReplicating(State state) {
        // Given
        write(started().withState(state, null));

        // When, Then
        assertThatThrownBy(() -> upgrades.switchSides(by("bob"), false, List.of()))
                .isInstanceOf(RequestFailedException.class)
                .hasMessageContaining("cannot take over yet");
        assertThat(store.get(KEY).orElseThrow().value().state()).isEqualTo(state);
    }

    @Test
    void shouldReportWhichStepAppliesToTheActiveSide() {
        // Given
        write(started().withState(State.FOLLOWING, null));

        // When, Then
        assertThatThrownBy(() -> upgrades.switchSides(by("bob"), true, List.of()))
                .hasMessage("orders is already running on PostgreSQL 17");
        assertThatThrownBy(() -> upgrades.removeInactiveSide(by("bob"), true))
                .hasMessageContaining("cancel");
        assertThat(upgrades.switchSides(by("bob"), false, List.of()))
                .extracting(MajorUpgrade::author, MajorUpgrade::state)
                .containsExactly("bob", State.ASKED);
    }

    /** The decider writes its progress to the same key while an operator requests the next step. */
    @Test
    void shouldStillRequestTheStepIfTheRecordChangedConcurrently() {
        // Given
        MajorUpgrade upgrade = started().withState(State.FOLLOWING, null);
        write(upgrade);
        store.afterReads(1, () -> store.put(KEY, upgrade.withState(State.FOLLOWING, "catches up")));

        // When
        MajorUpgrade asked = upgrades.switchSides(by("bob"), false, List.of());

        // Then
        assertThat(store.value(KEY)).isEqualTo(asked);
        assertThat(asked.state()).isEqualTo(State.ASKED);
    }

    @Test
    void shouldReportThatNoUpgradeIsInProgress() {
        assertThatThrownBy(() -> upgrades.removeInactiveSide(by("bob"), false))
                .hasMessageContaining("start one with: pgbaton major-upgrade start");
    }

    private static Requester by(String author) {
        return Requester.selfDeclared(author, null);
    }
}

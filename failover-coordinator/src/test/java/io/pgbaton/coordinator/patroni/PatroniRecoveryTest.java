package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.util.RawValue;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.patroni.PatroniRecovery.Found;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.StepTimes;
import io.pgbaton.coordinator.recovery.Timing;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests how a Patroni failover is sealed. A journal is open because pg1 is unreachable, and every
 * node that is queried accepts writes on timeline 4.
 */
class PatroniRecoveryTest {

    private static final Clock CLOCK = Clock.fixed(PatroniKeys.NOON, ZoneOffset.UTC);

    private final MemoryStore store = new MemoryStore();
    private final PatroniKeys patroni = new PatroniKeys();
    private final JournalStore journalStore = book();
    private final Journal open =
            Epochs.begin(journalStore, "pg1", "dead: refused", PatroniKeys.NOON);

    @Test
    void shouldSealALeaderThatAcceptsWritesOnANewTimeline() {
        // Given
        patroni.keys.put("leader", "pg2");

        // When
        Found found = look();

        // Then
        Topology sealed = journalStore.topology().orElseThrow();
        assertThat(found).isEqualTo(new Found.Leader(sealed));
        assertThat(sealed.primary()).isEqualTo("pg2");
        assertThat(sealed.timeline()).isEqualTo(4);
    }

    @Test
    void shouldReportThatNoMemberHasTheLeaderKey() {
        // Given
        patroni.keys.remove("leader");

        // When
        Found found = look();

        // Then
        assertThat(why(found))
                .isEqualTo("no member holds Patroni's leader key; see patronictl list");
    }

    @Test
    void shouldReportThatTheOldPrimaryKeepsTheLeaderKeyAndWhatIsWrongWithIt() {
        // When
        Found found = look();

        // Then
        assertThat(why(found))
                .startsWith("pg1 still holds Patroni's leader key (dead: refused); ")
                .endsWith("see patronictl list");
    }

    /** This happens in a two-node cluster whose primary has died. */
    @Test
    void shouldSealALeaderThatIsTheOnlyMemberLeft() {
        // Given
        patroni.keys.put("leader", "pg2");
        patroni.keys.keySet().removeAll(List.of("members/pg1", "members/pg3"));

        // When
        Found found = look();

        // Then
        assertThat(found).isInstanceOf(Found.Leader.class);
        assertThat(journalStore.topology().orElseThrow().rule())
                .isEqualTo(new QuorumRule(open.epoch(), "pg2", new TreeSet<>(List.of("pg1")), 0));
    }

    private static String why(Found found) {
        return found instanceof Found.NoPrimary(String why) ? why : "somebody is found";
    }

    /** Checks Patroni's keys once, without waiting for a leader. */
    private Found look() {
        // Not all of Patroni's values are JSON, so they are stored verbatim.
        patroni.keys.forEach((key, value) ->
                store.put(
                        new Key<>("/service/orders/" + key, RawValue.class), new RawValue(value)));
        NodeDialer dialer = (address, login, timeout) -> new Writing();
        RecoveryContext context =
                TestContexts.recovery(
                        ClusterFiles.orders("pg%d", "10.0.0.%d", ""),
                        dialer,
                        step -> {},
                        Timing.DEFAULT,
                        event -> {},
                        CLOCK);
        PatroniFeed feed = new PatroniFeed(store, new Patroni("orders", "/service"), () -> {});
        WriteProof proof = new WriteProof(dialer, new ClusterSpec.Role("m", Path.of("/nowhere/m")));
        return new PatroniRecovery(context, journalStore, feed, proof)
                .awaitLeaderAndSeal(
                        open,
                        PatroniKeys.topology(),
                        new StepTimes(CLOCK),
                        Duration.ZERO,
                        () -> false);
    }

    private JournalStore book() {
        Member decider = new Member("d1", "d1:8082", PatroniKeys.NOON);
        long token = store.put(Key.decider("orders"), decider).revision();
        JournalStore fresh =
                new JournalStore(
                        store, "orders", new LeaderGuard(Key.decider("orders"), token), step -> {});
        fresh.load();
        fresh.adopt(PatroniKeys.topology());
        return fresh;
    }

    private static final class Writing extends FakeSession {

        @Override
        public Rows query(String sql, Duration timeout) {
            return new Rows(List.of("case"), List.of(List.of("000000040000000000000003")));
        }
    }
}

package io.pgbaton.coordinator.recovery.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.PausedPool;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.FakeNodes;
import io.pgbaton.coordinator.recovery.LivingPrimary;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecordingDialer;
import io.pgbaton.coordinator.recovery.RecoveryFixture;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.events.Event;
import io.pgbaton.events.RecoveryAborted;
import java.time.Duration;
import java.util.List;

/**
 * A {@link RecoveryFixture} with a running primary r1, one pool, and a request for a switchover to
 * r2.
 */
public final class SwitchoverFixture {

    /** The epoch that the switchover starts. */
    static final Epoch NEXT = Epoch.FIRST.next();

    private static final String POOL =
            """
              pools:
                - name: rw
                  type: pgbouncer
                  admin: "rw.invalid:6432"
                  databases: [orders]
                  fragment: /nowhere/fragment
                  credentials: { user: c, passwordFile: /nowhere/c }
            """;

    private final RecoveryFixture fixture = new RecoveryFixture(POOL);
    private final SwitchoverRequest request =
            SwitchoverRequest.request("1", "ann", "r2", null, false, RecoveryFixture.NOW);
    private final SwitchoverReport report = new SwitchoverReport("r1", "r2", List.of());

    final LivingPrimary r1 = new LivingPrimary(fixture.nodes);
    public final RecordingDialer dialer = new RecordingDialer(r1, fixture.store);
    final FakeNodes.Node r2 = fixture.r2;
    final FakeNodes.Node r3 = fixture.r3;
    final MemoryStore store = fixture.store;
    final QuorumRule rule = fixture.rule;

    /** The {@link JournalStore} of the current decider. */
    JournalStore journalStore = fixture.journalStore;

    public SwitchoverFixture() {
        r1.node.files.put("synchronous_standby_names", rule.standbyNames().value());
    }

    public void poolsPause() {
        store.put(Key.pause("orders", "rw"), new PausedPool(NEXT, "c1", RecoveryFixture.NOW));
    }

    /** Begins a switchover whose result must not depend on how fast this machine is. */
    Outcome beginWithoutDeadline() {
        Timing usual = fixture.timing;
        Duration ample = Duration.ofMinutes(5);
        fixture.timing =
                new Timing(
                        usual.ttl(),
                        usual.margin(),
                        usual.step(),
                        ample,
                        usual.promote(),
                        usual.acknowledge(),
                        ample);
        return begin();
    }

    /** Begins a switchover with a short deadline, for tests in which a condition is never met. */
    public Outcome begin() {
        try {
            Duration limit = fixture.timing.switchover();
            return switchover()
                    .begin(
                            request,
                            report,
                            new TransactionDrain(
                                    fixture.context(dialer),
                                    new DrainPlan(limit, limit, false, null),
                                    null));
        } catch (SwitchoverAborted e) {
            assertThat(journalStore.openJournal()).as("an epoch was begun").isEmpty();
            assertThat(dialer.seen()).noneMatch(RecordingDialer.Statement::changes);
            return new Outcome.RolledBack(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Opens the journal as a decider leaves it that dies immediately after starting the switchover.
     */
    Journal journal() {
        return Epochs.begin(journalStore, request, report, "to r2", RecoveryFixture.NOW);
    }

    /** Resumes the switchover with a newly elected decider. */
    Outcome resume() {
        journalStore = RecoveryFixture.elected(store);
        return switchover().resume(journalStore.openJournal().orElseThrow());
    }

    private Switchover switchover() {
        return new Switchover(
                fixture.context(dialer), journalStore, new PoolPauses(store, "orders"));
    }

    Topology sealed() {
        return journalStore.topology().orElseThrow();
    }

    EpochRecord record() {
        return journalStore.epochs().stream()
                .filter(record -> record.epoch().equals(NEXT))
                .findFirst()
                .orElseThrow();
    }

    List<Event> published() {
        return fixture.reported;
    }

    String aborted() {
        return fixture.reported.stream()
                .filter(RecoveryAborted.class::isInstance)
                .map(event -> ((RecoveryAborted) event).reason())
                .findFirst()
                .orElse("not told");
    }

    static String why(Outcome outcome) {
        return outcome instanceof Outcome.RolledBack(String why) ? why : "not given up: " + outcome;
    }

    /**
     * Asserts that the switchover was rolled back: no standby was promoted, and r1 was re-adopted.
     */
    void assertTakenBack() {
        assertThat(r2.standby && r3.standby).isTrue();
        assertThat(sealed().primary()).isEqualTo("r1");
        assertThat(sealed().epoch()).isEqualTo(NEXT);
        assertThat(r1.node.files.get("synchronous_standby_names"))
                .isEqualTo(rule.standbyNames().value());
        assertThat(r1.readOnly()).isFalse();
        assertThat(journalStore.openJournal()).isEmpty();
        assertThat(record().outcome()).isEqualTo(EpochRecord.Outcome.READOPTED);
        assertThat(aborted()).startsWith("r1 accepts writes again: ");
    }
}

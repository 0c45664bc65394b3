package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.maintenance.RuleChange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Adds r1 to {@link FakeNodes} as a primary whose quorum rule is changed. A flag controls what its
 * walsenders report.
 */
public final class RulePrimary implements NodeDialer {

    static final String NAME = "r1";

    /** All statements that were sent in any session, in order. */
    public final List<String> asked = new CopyOnWriteArrayList<>();

    public volatile boolean confirmed = true;

    /**
     * Whether a commit is observed waiting while no standby satisfies {@code
     * synchronous_standby_names}.
     */
    volatile boolean waits = true;

    /** Called when {@code synchronous_standby_names} is changed. */
    public volatile Runnable onNames = () -> {};

    private static final Timing BRISK =
            new Timing(
                    Duration.ofSeconds(3),
                    Duration.ofSeconds(1),
                    Duration.ofMillis(800),
                    Duration.ofMillis(50),
                    Duration.ofMillis(50),
                    Duration.ofMillis(800),
                    Duration.ofMillis(50));

    private final RecoveryFixture fixture;
    private final FakeNodes.Node node;

    public RulePrimary(RecoveryFixture fixture) {
        this.fixture = fixture;
        this.node = fixture.nodes.add(NAME);
        node.standby = false;
        node.files.put("synchronous_standby_names", "ANY 1 (\"r2\", \"r3\")");
    }

    /** Returns the {@link RuleChange} under test, connected to this primary. */
    public RuleChange change() {
        return change(this);
    }

    /** Returns the {@link RuleChange} under test, connected through this dialer. */
    public RuleChange change(NodeDialer dialer) {
        Promise promise = new Promise(Epoch.FIRST, fixture.journalStore.token());
        return new RuleChange(
                new NodeAccess(dialer, fixture.spec, promise, step -> {}, BRISK),
                fixture.journalStore);
    }

    public void names(String names) {
        node.files.put("synchronous_standby_names", names);
    }

    public String names() {
        return node.files.getOrDefault("synchronous_standby_names", "");
    }

    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        return new Asked(fixture.nodes.connect(address, login, timeout));
    }

    private Optional<Rows> answer(String sql) {
        asked.add(sql);
        if (sql.startsWith("alter system set synchronous_standby_names")) {
            onNames.run();
        }
        if (sql.endsWith("current_setting('synchronous_standby_names') = ''")) {
            return row(names().isEmpty() ? "t" : "f");
        }
        if (sql.contains("wait_event = 'SyncRep'")) {
            boolean sent = asked.stream().anyMatch(s -> s.contains("pg_logical_emit_message"));
            return row(waits && sent ? "t" : "f");
        }
        return sql.startsWith("select not exists (select from pg_stat_replication")
                ? row(confirmed ? "t" : "f")
                : Optional.empty();
    }

    private static Optional<Rows> row(String value) {
        return Optional.of(new Rows(List.of("value"), List.of(List.of(value))));
    }

    private final class Asked extends FakeSession {
        private final Session session;

        Asked(Session session) {
            this.session = session;
        }

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            Optional<Rows> own = answer(sql);
            return own.isPresent() ? own.get() : session.query(sql, timeout);
        }
    }
}

package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds r1 to {@link FakeNodes} as a running primary that responds to the statements of a
 * standstill. Each way in which it can miss a deadline has a flag.
 */
public final class LivingPrimary implements NodeDialer {

    static final String NAME = "r1";

    private final FakeNodes nodes;
    public final FakeNodes.Node node;

    public volatile boolean answers = true;
    public volatile boolean walsendersFenced = true;
    public volatile boolean candidateFlushes = true;
    public volatile boolean transactionEnds = true;
    public volatile boolean transactionBeginsMeanwhile;
    public volatile boolean clientsEnd = true;
    public volatile boolean markerAcknowledged = true;

    /**
     * The WAL end position that is reported from the second read on, or null if it does not change.
     */
    public volatile @Nullable String writesOnTo;

    /** Whether pg_promote has any effect on a standby. */
    public volatile boolean standbysPromote = true;

    public LivingPrimary(FakeNodes nodes) {
        this.nodes = nodes;
        this.node = nodes.add(NAME);
        node.standby = false;
    }

    public boolean fenced() {
        return fencedNames() && readOnly();
    }

    private boolean fencedNames() {
        return node.files.getOrDefault("synchronous_standby_names", "").contains("pgbaton_fenced");
    }

    public boolean readOnly() {
        return "on".equals(node.files.get("default_transaction_read_only"));
    }

    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        if (!answers && address.node().equals(NAME)) {
            throw new NodeException(NodeException.Kind.REFUSED, null, address + " refused");
        }
        return new Asked(nodes.connect(address, login, timeout));
    }

    /**
     * Responds to the statements that only a standstill sends. Returns empty for all others, which
     * {@link FakeNodes} handles.
     */
    private Optional<Rows> answer(String sql) {
        if (!markerAcknowledged && sql.contains("and flush_lsn >=")) {
            return Optional.of(new Rows(List.of("application_name"), List.of()));
        }
        if (writesOnTo != null && sql.startsWith("select pg_current_wal_flush_lsn()")) {
            String flushed = node.replayed;
            node.replayed = writesOnTo;
            return row("value", flushed);
        }
        if (sql.contains("as now")) {
            return row("standby,now", node.standby ? "t" : "f", "2026-01-01 00:00:00+00");
        }
        if (sql.contains("terminate_clients")) {
            return row("now,ended", "2026-01-01 00:00:00+00", "3");
        }
        if (sql.contains("extract(epoch")) {
            return row("pid,usename,application_name,state,age", "42", "app", "r", "active", "60");
        }
        if (sql.startsWith("select current_setting('default_transaction_read_only') = 'off'")) {
            return is(!readOnly());
        }
        if (sql.contains("sync_priority")) {
            return is(walsendersFenced);
        }
        if (sql.contains("xact_start <=")) {
            return is(transactionEnds && !(transactionBeginsMeanwhile && fencedNames()));
        }
        if (sql.contains("backend_start <=")) {
            return is(clientsEnd);
        }
        if (sql.startsWith("select exists (select from pg_stat_get_wal_senders()")) {
            return is(candidateFlushes);
        }
        return sql.contains("pg_promote") && !standbysPromote ? is(true) : Optional.empty();
    }

    private static Optional<Rows> is(boolean so) {
        return row("value", so ? "t" : "f");
    }

    private static Optional<Rows> row(String columns, @Nullable String... values) {
        return Optional.of(new Rows(List.of(columns.split(",")), List.of(Arrays.asList(values))));
    }

    private final class Asked extends RelayedSession {
        Asked(Session session) {
            super(session);
        }

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            Optional<Rows> own = answer(sql);
            return own.isPresent() ? own.get() : session.query(sql, timeout);
        }
    }
}

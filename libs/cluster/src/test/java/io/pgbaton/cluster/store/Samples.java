package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Test data for a cluster with three nodes and one pool, after a failover from pg1 to pg2. */
public final class Samples {

    public static final Instant NOW = Instant.parse("2026-11-21T13:00:00Z");

    public static final String YAML =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: streaming
              nodes:
                - { name: pg1, host: 127.0.0.11, region: eu-west }
                - { name: pg2, host: 127.0.0.12, region: eu-north }
                - { name: pg3, host: 127.0.0.13, region: eu-south }
              credentials:
                control: { user: pgbaton, passwordFile: /run/secrets/control }
                monitor: { user: pgbaton_monitor, passwordFile: /run/secrets/monitor }
                replication: { user: pgbaton_repl, passFile: /etc/pgbaton/pgpass }
              pools:
                - name: rw
                  type: pgbouncer
                  admin: 127.0.0.21:6432
                  databases: [orders]
                  fragment: /etc/pgbouncer/pgbaton.ini
                  credentials: { user: pgbaton, passwordFile: /run/secrets/pool }
            """;

    private Samples() {}

    public static QuorumRule rule(long epoch, String primary, int n, String... voters) {
        return new QuorumRule(new Epoch(epoch), primary, new TreeSet<>(Set.of(voters)), n);
    }

    public static Topology topology() {
        return new Topology(
                new Epoch(2),
                "pg2",
                rule(2, "pg2", 1, "pg3"),
                null,
                2,
                NOW.minusSeconds(240),
                "failover from pg1: dead");
    }

    /**
     * Returns an upgrade in which PostgreSQL 17 is active on pg2, and separate servers with version
     * 18 replicate from it.
     */
    public static MajorUpgrade upgrade() {
        return MajorUpgrade.request(
                        "u1",
                        "ann",
                        NOW.minusSeconds(900),
                        17,
                        18,
                        YAML.replaceAll("name: (pg[0-9])", "name: $1-18"),
                        "pg3-18",
                        "pg2")
                .withCopySlots("copy", Lsn.ZERO)
                .withState(MajorUpgrade.State.FOLLOWING, null);
    }

    /** Returns the topology before the failover. */
    public static Topology adopted() {
        return new Topology(
                Epoch.FIRST,
                "pg1",
                rule(1, "pg1", 1, "pg2", "pg3"),
                null,
                1,
                NOW.minusSeconds(900),
                "adopted");
    }

    /**
     * Stores a failover that is about to be sealed, and seals it after the given number of reads.
     */
    public static void sealedAfterReads(MemoryStore store, int reads) {
        store.put(Key.topology("orders"), adopted())
                .put(Key.recovery("orders"), journal(RecoveryPhase.SEALING));
        store.afterReads(
                reads,
                () ->
                        store.put(Key.topology("orders"), topology())
                                .put(Key.recovery("orders"), journal(RecoveryPhase.DONE)));
    }

    public static Journal journal(RecoveryPhase phase) {
        Instant began = NOW.minusSeconds(241);
        return new Journal(
                new Epoch(2),
                77,
                Journal.Kind.FAILOVER,
                phase,
                "pg1",
                "dead: refused at a, b, c",
                new Journal.Candidate(
                        "pg2",
                        rule(2, "pg2", 1, "pg3"),
                        new Fork(1, Lsn.parse("0/3000148"), Lsn.parse("0/3000148"))),
                Map.of(),
                began,
                List.of(
                        new Journal.Step("revoke", began.plusMillis(38), 37.25, "pg2, pg3"),
                        new Journal.Step("promote", began.plusMillis(72), 30.5, null),
                        new Journal.Step("seal", began.plusMillis(114), 42, "marker 0/3000210")));
    }

    public static List<EpochRecord> epochs() {
        return List.of(
                new EpochRecord(
                        Epoch.FIRST,
                        EpochRecord.Outcome.SEALED,
                        rule(1, "pg1", 1, "pg2", "pg3"),
                        null,
                        List.of()),
                new EpochRecord(
                        new Epoch(2),
                        EpochRecord.Outcome.SEALED,
                        rule(2, "pg2", 1, "pg3"),
                        journal(RecoveryPhase.DONE),
                        List.of("pg1")));
    }

    public static NodeObserved answered(String vantage, String node, NodeState state) {
        return observed(vantage, node, ProbeOutcome.ANSWERED, state);
    }

    public static NodeObserved observed(
            String vantage, String node, ProbeOutcome outcome, @Nullable NodeState state) {
        Instant at = NOW.minusMillis(200);
        return new NodeObserved(
                "orders", vantage, node, at, outcome, at, 0, 1, null, 1.5, null, state, null, null,
                null, null);
    }

    public static NodeState primary() {
        return state(
                false,
                "0/3001000",
                null,
                null,
                List.of(new NodeState.Sender("pg3", "streaming", "quorum", "0/3000F00", 256)),
                null);
    }

    public static NodeState standby() {
        return state(
                true,
                null,
                "0/3000F00",
                new NodeState.Receiver("streaming", "127.0.0.12", 5432, "pgbaton_2_pg3", 12L),
                List.of(),
                0.42);
    }

    private static NodeState state(
            boolean standby,
            @Nullable String write,
            @Nullable String receive,
            NodeState.@Nullable Receiver receiver,
            List<NodeState.Sender> senders,
            @Nullable Double lag) {
        return new NodeState(
                standby,
                2,
                write,
                receive,
                receive,
                false,
                false,
                "ANY 1 (\"pg3\")",
                "2_77",
                "7400000000000000000",
                170011,
                List.of(),
                receiver,
                senders,
                Map.of(),
                lag,
                null,
                null,
                null,
                null);
    }

    public static PoolObserved pool(String vantage, String target, List<String> paused) {
        return new PoolObserved(
                "orders",
                vantage,
                "rw",
                NOW.minusMillis(100),
                true,
                paused,
                Map.of("orders", target),
                List.of(target),
                "PgBouncer 1.24.1",
                null,
                null,
                null,
                null,
                null,
                null);
    }
}

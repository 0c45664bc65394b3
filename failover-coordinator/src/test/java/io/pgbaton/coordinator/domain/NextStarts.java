package io.pgbaton.coordinator.domain;

import io.pgbaton.coordinator.domain.restart.NextStart;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Builds the configuration with which pg1 (the primary), pg2 and pg3 would start next time. */
public final class NextStarts {

    private static final Map<String, String> USUAL =
            Map.of(
                    "max_connections",
                    "200",
                    "max_worker_processes",
                    "8",
                    "max_wal_senders",
                    "10",
                    "max_prepared_transactions",
                    "5",
                    "max_locks_per_transaction",
                    "64",
                    "max_replication_slots",
                    "10",
                    "port",
                    "5432",
                    "wal_level",
                    "logical",
                    "listen_addresses",
                    "*",
                    "superuser_reserved_connections",
                    "3");
    private static final Instant STARTED = Instant.parse("2030-01-01T00:00:00Z");

    private final Map<String, NextStart> nodes = new ConcurrentHashMap<>();

    public NextStarts() {
        for (String node : List.of("pg1", "pg2", "pg3")) {
            Instant asOf = node.equals("pg1") ? STARTED : STARTED.plusSeconds(1);
            nodes.put(node, new NextStart(USUAL, USUAL, List.of(), true, "10.1.1.1", 2, 1, asOf));
        }
    }

    /** Changes a setting in the configuration files of these nodes. */
    public NextStarts configure(String name, String value, String... of) {
        for (String node : of) {
            nodes.computeIfPresent(
                    node,
                    (_, s) -> with(s, s.running(), put(s.configured(), name, value), s.dataAsOf()));
        }
        return this;
    }

    /**
     * Simulates a restart, after which the node runs with the values in its configuration files.
     */
    public NextStarts restarted(String node) {
        nodes.computeIfPresent(
                node, (_, s) -> with(s, s.configured(), s.configured(), s.dataAsOf()));
        return this;
    }

    /** Sets a standby's replay position to a time before the primary's last start. */
    public NextStarts delayed(String node) {
        nodes.computeIfPresent(
                node, (_, s) -> with(s, s.running(), s.configured(), STARTED.minusSeconds(1)));
        return this;
    }

    public Map<String, NextStart> now() {
        return Map.copyOf(nodes);
    }

    private static NextStart with(
            NextStart s,
            Map<String, String> running,
            Map<String, String> configured,
            @Nullable Instant asOf) {
        return new NextStart(
                running,
                configured,
                s.errors(),
                true,
                s.address(),
                s.slots(),
                s.logicalSlots(),
                asOf);
    }

    private static Map<String, String> put(
            Map<String, String> settings, String name, String value) {
        Map<String, String> changed = new HashMap<>(settings);
        changed.put(name, value);
        return changed;
    }
}

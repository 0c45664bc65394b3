package io.pgbaton.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.SynchronousNames;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.operations.patroni.PatroniState;
import io.pgbaton.operations.readiness.DatabaseUsage;
import io.pgbaton.operations.readiness.Fit;
import io.pgbaton.operations.readiness.NodeFitness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster with the primary db1 and the standbys db2, db3 and so on, as a superuser sees
 * them. Tests modify its fields.
 */
final class Scene {

    /** A simulated server, and its stream from the primary. */
    static final class Part {
        final int number;
        final Fit fit;
        String system = "1";
        String names = "";
        @Nullable String level = "on";
        String application;
        String upstream = "10.0.0.1";
        int from = 1;
        boolean answers = true;
        boolean streams = true;
        boolean replays = true;
        boolean acknowledges;
        boolean paused;
        long behind;
        @Nullable Boolean readOnly = false;
        LogicalSlots slots = LogicalSlots.NONE;
        Map<String, Object> tags = Map.of();

        /** The client address of this server, as seen by its upstream. */
        String source;

        Set<ServerSnapshot.Visitor> visitors = Set.of();

        private Part(int number) {
            this.number = number;
            this.fit = Fit.node(number);
            this.application = "db" + number;
            this.source = "10.0.0." + number;
        }

        private NodeAddress address() {
            return ConnectionString.addressOf("10.0.0." + number, 5432);
        }
    }

    /** The WAL position of the primary. */
    private static final long END = 1L << 32;

    FailoverManager manager = new NoManager();

    /** Whether each Patroni member reports a working watchdog, by member name. */
    final Map<String, Boolean> guarded = new HashMap<>();

    private final List<Part> parts = new ArrayList<>();

    Scene(int servers) {
        for (int number = 1; number <= servers; number++) {
            parts.add(new Part(number));
        }
    }

    Part db(int number) {
        return parts.get(number - 1);
    }

    /**
     * Sets {@code synchronous_standby_names} on all servers, and marks the given standbys as
     * synchronous.
     */
    Scene synchronous(String names, int... acknowledging) {
        parts.forEach(part -> part.names = names);
        Arrays.stream(acknowledging).forEach(number -> db(number).acknowledges = true);
        return this;
    }

    /** Puts all servers under Patroni, whose API reports the given roles for db2, db3 and so on. */
    Scene patroni(String config, String... roles) {
        List<Map<String, Object>> members = new ArrayList<>();
        for (Part part : parts) {
            part.visitors = Set.of(new ServerSnapshot.Visitor("Patroni heartbeat", "postgres"));
            guarded.put("db" + part.number, true);
            String role = part.number == 1 ? "leader" : roles[part.number - 2];
            members.add(
                    Map.of(
                            "name",
                            "db" + part.number,
                            "host",
                            part.address().host(),
                            "api_url",
                            "http://db:8008",
                            "role",
                            role,
                            "tags",
                            role.equals("barred") ? Map.of("nofailover", true) : part.tags));
        }
        PatroniState state =
                PatroniState.ofApi(
                        Json.mapper().valueToTree(Map.of("members", members)),
                        Json.read(config, JsonNode.class));
        manager = new PatroniManager("Shop_1", state, Map.of(), guarded, 30, 1 << 20);
        return this;
    }

    CheckReport report() {
        return new Assessment(
                        lineup(),
                        manager,
                        Databases.NONE,
                        new ServerRules.Comparison(
                                List.of(),
                                _ -> (_, _) -> new DatabaseUsage(Map.of(), Set.of(), Set.of())))
                .report(List.of(db(1).address()), host -> Optional.empty(), Instant.EPOCH);
    }

    DiscoveredCluster lineup() {
        List<ServerSnapshot> snapshots =
                parts.stream().filter(part -> part.answers).map(this::sight).toList();
        Map<NodeAddress, String> ids =
                snapshots.stream()
                        .collect(Collectors.toMap(ServerSnapshot::address, ServerSnapshot::id));
        Map<NodeAddress, String> unreached =
                parts.stream()
                        .filter(part -> !part.answers)
                        .collect(Collectors.toMap(Part::address, part -> "refused"));
        Map<String, Long> held =
                snapshots.stream()
                        .collect(Collectors.toMap(ServerSnapshot::id, ServerSnapshot::position));
        Map<Integer, Long> sent =
                parts.stream()
                        .collect(Collectors.toMap(part -> part.number, part -> END - part.behind));
        Positions positions = new Positions(held, Map.of("id1", sent));
        return DiscoveredCluster.of(
                new ServerSnapshots(snapshots, ids, unreached, Set.of(), positions),
                manager.members());
    }

    private ServerSnapshot sight(Part part) {
        NodeFitness fitness = part.fit.build();
        List<ServerSnapshot.Sender> senders =
                parts.stream()
                        .filter(other ->
                                other.number > 1 && other.streams && other.from == part.number)
                        .map(other ->
                                new ServerSnapshot.Sender(
                                        other.number,
                                        other.application,
                                        other.source,
                                        "repl",
                                        "",
                                        other.replays,
                                        other.acknowledges,
                                        other.behind,
                                        END - other.behind))
                        .toList();
        return new ServerSnapshot(
                part.address(),
                "id" + part.number,
                part.system,
                17,
                5432,
                "",
                END - part.behind,
                new ServerSnapshot.Commits(
                        SynchronousNames.parse(part.names), part.level, part.readOnly),
                fitness.inRecovery()
                        ? new ServerSnapshot.Receiver(
                                part.streams,
                                part.upstream,
                                5432,
                                part.application,
                                "",
                                "repl",
                                "prefer")
                        : null,
                new ServerSnapshot.Replay(part.paused, 0),
                senders,
                part.visitors,
                Set.of(),
                List.of(),
                part.slots,
                true,
                fitness);
    }
}

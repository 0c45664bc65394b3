package io.pgbaton.operations.patroni;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.Json;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What Patroni's keys in etcd say (patroni/dcs/__init__.py); pgbaton only reads them.
 *
 * @param leader who holds the leader key; null: nobody
 * @param sync the standbys that may have to acknowledge a commit; empty where none must
 * @param acknowledging how many of them must
 * @param move what somebody asked Patroni to do with the role; null: nothing
 * @param paused whether Patroni leaves the role alone
 * @param synchronous whether the configuration wants synchronous standbys
 * @param quorum whether it wants them with quorum commit
 * @param strict whether commits wait until there is one again, rather than go without
 * @param restarts member to the settings that wait for a restart of it
 */
public record PatroniState(
        @Nullable String leader,
        SortedMap<String, PatroniMember> members,
        SortedSet<String> sync,
        int acknowledging,
        @Nullable Move move,
        boolean paused,
        boolean synchronous,
        boolean quorum,
        boolean strict,
        SortedMap<String, String> restarts) {

    /**
     * A switchover or failover that Patroni was asked for.
     *
     * @param to the member that is to lead; null: Patroni picks one
     * @param at when it is to begin; null: now
     */
    public record Move(@Nullable String from, @Nullable String to, @Nullable Instant at) {

        public boolean due(Instant now) {
            return at == null || !now.isBefore(at);
        }
    }

    /**
     * Reads the keys.
     *
     * @param keys by what follows the scope's prefix; a value that does not read counts as absent
     */
    public static PatroniState of(Map<String, String> keys) {
        SortedMap<String, PatroniMember> members = new TreeMap<>();
        SortedMap<String, String> restarts = new TreeMap<>();
        String prefix = "members/";
        keys.forEach(
                (key, value) -> {
                    if (key.startsWith(prefix)) {
                        String name = key.substring(prefix.length());
                        JsonNode member = json(value);
                        PatroniMember.of(name, member).ifPresent(m -> members.put(name, m));
                        if (member.path("pending_restart").asBoolean()) {
                            List<String> settings = new ArrayList<>();
                            member.path("pending_restart_reason")
                                    .fieldNames()
                                    .forEachRemaining(settings::add);
                            restarts.put(name, String.join(", ", settings));
                        }
                    }
                });
        JsonNode sync = json(keys.get("sync"));
        SortedSet<String> standbys = new TreeSet<>();
        Arrays.stream(sync.path("sync_standby").asText("").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .forEach(standbys::add);
        JsonNode config = json(keys.get("config"));
        JsonNode mode = config.path("synchronous_mode");
        boolean quorum = mode.asText().equalsIgnoreCase("quorum");
        boolean synchronous = quorum || PatroniValues.isOn(mode);
        String leader = keys.get("leader");
        return new PatroniState(
                leader == null || leader.isBlank() ? null : leader,
                members,
                standbys,
                Math.max(0, standbys.size() - sync.path("quorum").asInt(0)),
                move(json(keys.get("failover"))),
                PatroniValues.isOn(config.path("pause")),
                synchronous,
                quorum,
                synchronous && PatroniValues.isOn(config.path("synchronous_mode_strict")),
                restarts);
    }

    /**
     * The same by its REST API (patroni/utils.py, cluster_as_json), but for moves and restarts.
     *
     * @param cluster the answer to {@code /cluster}
     * @param config the answer to {@code /config}
     */
    public static PatroniState ofApi(JsonNode cluster, JsonNode config) {
        Map<String, String> keys = new HashMap<>(Map.of("config", config.toString()));
        List<String> sync = new ArrayList<>();
        for (JsonNode member : cluster.path("members")) {
            String name = member.path("name").asText();
            String server =
                    ServerAddress.endpoint(
                            member.path("host").asText(),
                            member.path("port").asInt(ConnectionString.USUAL_PORT));
            keys.put(
                    "members/" + name,
                    Json.write(
                            Map.of(
                                    "conn_url",
                                    server,
                                    "api_url",
                                    member.path("api_url").asText(),
                                    "tags",
                                    member.has("tags") ? member.get("tags") : Map.of())));
            switch (member.path("role").asText()) {
                case "leader" -> keys.put("leader", name);
                case "sync_standby", "quorum_standby" -> sync.add(name);
                default -> {}
            }
        }
        keys.put("sync", Json.write(Map.of("sync_standby", String.join(",", sync))));
        return of(keys);
    }

    /** Who acknowledges the commits of a primary; empty while it is the only member. */
    public Optional<DurabilityRule> rule(Epoch epoch, String primary) {
        SortedSet<String> voters = new TreeSet<>(sync);
        voters.remove(primary);
        if (!voters.isEmpty()) {
            int most = Math.min(acknowledging, voters.size());
            return Optional.of(new DurabilityRule(epoch, primary, voters, most));
        }
        voters.addAll(members.keySet());
        voters.remove(primary);
        return voters.isEmpty()
                ? Optional.empty()
                : Optional.of(new DurabilityRule(epoch, primary, voters, strict ? 1 : 0));
    }

    private static @Nullable Move move(JsonNode failover) {
        String from = text(failover, "leader");
        String to = text(failover, "member");
        if (from == null && to == null) {
            return null;
        }
        String at = text(failover, "scheduled_at");
        try {
            return new Move(from, to, at == null ? null : OffsetDateTime.parse(at).toInstant());
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    private static @Nullable String text(JsonNode node, String field) {
        String text = node.path(field).asText("");
        return text.isEmpty() || text.equals("null") ? null : text;
    }

    private static JsonNode json(@Nullable String value) {
        if (value == null || value.isBlank()) {
            return MissingNode.getInstance();
        }
        try {
            return Json.mapper().readTree(value);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}

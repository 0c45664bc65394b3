package io.pgbaton.operations.patroni;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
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
 * The state of a Patroni cluster according to its keys in etcd (patroni/dcs/__init__.py). pgbaton
 * writes these keys only for a migration.
 *
 * @param leader the member that holds the leader key; null if none does
 * @param sync the standbys that may have to acknowledge a commit; empty if none must
 * @param acknowledging how many of these standbys must acknowledge each commit
 * @param move the switchover or failover that was requested from Patroni; null if there is none
 * @param paused whether Patroni is paused (maintenance mode)
 * @param synchronous whether {@code synchronous_mode} is enabled
 * @param quorum whether the synchronous mode is quorum commit
 * @param strict whether commits block while there is no synchronous standby
 * @param restarts the settings that are pending a restart, by member name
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
     * A switchover or failover that was requested from Patroni.
     *
     * @param to the member to promote; null if Patroni chooses
     * @param at the scheduled time; null for immediately
     */
    public record Move(@Nullable String from, @Nullable String to, @Nullable Instant at) {

        public boolean due(Instant now) {
            return at == null || !now.isBefore(at);
        }
    }

    /**
     * Parses Patroni's etcd keys.
     *
     * @param keys the values, by key name without the scope's prefix; a value that cannot be parsed
     *     counts as absent
     */
    public static PatroniState of(Map<String, String> keys) {
        SortedMap<String, PatroniMember> members = new TreeMap<>();
        SortedMap<String, String> restarts = new TreeMap<>();
        String prefix = "members/";
        keys.forEach((key, value) -> {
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
     * Builds the state from Patroni's REST API (patroni/utils.py, cluster_as_json), without
     * requested switchovers and pending restarts.
     *
     * @param cluster the response to {@code /cluster}
     * @param config the response to {@code /config}
     */
    public static PatroniState ofApi(JsonNode cluster, JsonNode config) {
        Map<String, String> keys = new HashMap<>(Map.of("config", config.toString()));
        List<String> sync = new ArrayList<>();
        for (JsonNode member : cluster.path("members")) {
            String name = member.path("name").asText();
            String server =
                    ServerAddress.endpoint(
                            member.path("host").asText(),
                            member.path("port").asInt(ConnectionString.DEFAULT_PORT));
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

    /**
     * Returns the quorum rule that describes which standbys acknowledge the primary's commits, or
     * empty if the primary is the only member.
     */
    public Optional<QuorumRule> rule(Epoch epoch, String primary) {
        SortedSet<String> voters = new TreeSet<>(sync);
        voters.remove(primary);
        if (!voters.isEmpty()) {
            int most = Math.min(acknowledging, voters.size());
            return Optional.of(new QuorumRule(epoch, primary, voters, most));
        }
        voters.addAll(members.keySet());
        voters.remove(primary);
        return voters.isEmpty()
                ? Optional.empty()
                : Optional.of(new QuorumRule(epoch, primary, voters, strict ? 1 : 0));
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

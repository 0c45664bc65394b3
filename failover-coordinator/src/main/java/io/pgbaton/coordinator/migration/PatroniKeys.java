package io.pgbaton.coordinator.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.patroni.PatroniState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Patroni's etcd keys at one revision, and the changes that a migration makes to them. Each change
 * fails if its key was modified after that revision.
 *
 * <p>The <em>guard</em> has three parts (decision 0140): {@code pause} in the configuration, a
 * foreign system identifier in {@code initialize}, and an empty {@code leader} key without a lease.
 */
final class PatroniKeys {

    /** Patroni ignores identifiers with fewer than ten digits. */
    private static final String FOREIGN_SYSTEM = "1000000000";

    private static final String CONFIG = "config";
    private static final String INITIALIZE = "initialize";
    private static final String LEADER = "leader";
    private static final String MEMBERS = "members/";

    private final String prefix;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, Long> revisions = new HashMap<>();
    private final PatroniState state;

    /** Reads the keys from etcd. */
    PatroniKeys(Store store, Patroni patroni) {
        prefix = patroni.keyPrefix();
        for (Store.RawEntry entry : store.list(prefix).entries()) {
            String name = entry.path().substring(prefix.length());
            values.put(name, entry.json());
            revisions.put(name, entry.modRevision());
        }
        state = PatroniState.of(values);
    }

    PatroniState state() {
        return state;
    }

    ObjectNode config() {
        return object(CONFIG);
    }

    ObjectNode member(String name) {
        return object(MEMBERS + name);
    }

    /** Returns the value of {@code initialize}, or an empty string. */
    String system() {
        return values.getOrDefault(INITIALIZE, "");
    }

    boolean guarded() {
        return state.paused() && system().equals(FOREIGN_SYSTEM) && "".equals(values.get(LEADER));
    }

    /** Returns whether a cluster with another system identifier now uses this scope. */
    boolean belongToOtherThan(String system) {
        return !List.of("", FOREIGN_SYSTEM, system).contains(system());
    }

    /** Returns a change without effect, which etcd rejects if pgbaton may not write these keys. */
    List<Change<?>> testWrite() {
        return List.of(change("pgbaton-write-test", null));
    }

    List<Change<?>> pause() {
        return List.of(change(CONFIG, config().put("pause", true).toString()));
    }

    List<Change<?>> resume() {
        ObjectNode config = config();
        config.remove("pause");
        return List.of(change(CONFIG, config.toString()));
    }

    /**
     * Sets the guard. In any other transaction, these changes ensure that it is still set, and that
     * {@code sync} is unchanged.
     */
    List<Change<?>> guard() {
        return guardWithSync(values.get("sync"));
    }

    /**
     * Keeps the guard, and deletes the keys of the stopped agents, so that an agent that starts
     * later is noticed.
     */
    List<Change<?>> guardWithoutMembers() {
        List<Change<?>> changes = guard();
        state.members().keySet().forEach(name -> changes.add(change(MEMBERS + name, null)));
        return changes;
    }

    /** Keeps the guard, and records the standbys that each have every acknowledged commit. */
    List<Change<?>> guardWithSyncStandbys(String primary, Collection<String> standbys) {
        ObjectNode sync =
                Json.mapper()
                        .createObjectNode()
                        .put("leader", primary)
                        .put("quorum", 0)
                        .put(
                                "sync_standby",
                                standbys.isEmpty() ? null : String.join(",", standbys));
        return guardWithSync(state.synchronous() ? sync.toString() : null);
    }

    /**
     * Removes the guard except for the pause, and cancels any failover that was requested
     * meanwhile.
     */
    List<Change<?>> unguard(String system) {
        List<Change<?>> changes =
                new ArrayList<>(List.of(change("failover", null), change(INITIALIZE, system)));
        if (state.leader() == null) {
            changes.add(change(LEADER, null));
            // Only members on this outdated list could become the leader.
            changes.add(change("failsafe", null));
        }
        return changes;
    }

    private List<Change<?>> guardWithSync(@Nullable String sync) {
        // Agents see the keys change in this order. With the identifier first, they would exit.
        List<Change<?>> changes = new ArrayList<>(pause());
        changes.addAll(
                List.of(
                        change(LEADER, ""),
                        change(INITIALIZE, FOREIGN_SYSTEM),
                        change("failover", null),
                        change("sync", sync)));
        return changes;
    }

    private Change<?> change(String name, @Nullable String value) {
        return new Change<>(
                new Key<>(prefix + name, RawValue.class),
                revisions.getOrDefault(name, 0L),
                value == null ? null : new RawValue(value),
                0);
    }

    private ObjectNode object(String name) {
        return Json.readOr(values.get(name), JsonNode.class, MissingNode.getInstance())
                        instanceof ObjectNode found
                ? found
                : Json.mapper().createObjectNode();
    }
}

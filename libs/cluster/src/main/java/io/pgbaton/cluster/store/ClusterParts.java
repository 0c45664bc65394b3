package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.UnknownEngine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the etcd keys of one cluster as they arrive. If a value cannot be parsed, the
 * previous one stays in effect. Not thread-safe.
 */
final class ClusterParts {

    private static final Logger LOG = Logger.getLogger(ClusterParts.class);

    /** The keys that together make up the cluster's declared configuration. */
    private static final Set<String> DECLARING = Set.of("spec", "file", "members");

    /**
     * The keys whose cached values stay in effect if etcd loses them: the declared configuration,
     * and the topology by which clients are routed.
     */
    private static final Set<String> RETAINED_KEYS = Set.of("spec", "file", "members", "topology");

    /** The types of the values that change during a failover or switchover. */
    static final List<Class<?>> RECOVERY_TYPES =
            List.of(
                    Suspicion.class,
                    Journal.class,
                    EpochRecord.class,
                    Topology.class,
                    SwitchoverRequest.class,
                    Hold.class);

    private final String cluster;
    private final Function<StoredSpec, ClusterSpec> specReader;
    private final Map<String, Versioned<?>> values = new HashMap<>();
    private final Set<String> outlived = new HashSet<>();
    private @Nullable ClusterSpec spec;
    private @Nullable String specError;

    ClusterParts(String cluster, Function<StoredSpec, ClusterSpec> specReader) {
        this.cluster = cluster;
        this.specReader = specReader;
    }

    /**
     * Applies a change to one key.
     *
     * @param part the key's path after the cluster's prefix
     * @param json the new value; null if the key was deleted
     * @return whether the view may have changed
     */
    boolean applyChange(String part, @Nullable String json, long createRevision, long modRevision) {
        Class<?> type = typeOf(part);
        if (type == null || (json == null && outlived.contains(part))) {
            return false;
        }
        if (json == null) {
            values.remove(part);
            readDeclared(part);
            return true;
        }
        try {
            Object value = Json.read(json, type);
            dropSuperseded(part);
            values.put(part, new Versioned<>(value, createRevision, modRevision));
            readDeclared(part);
        } catch (IllegalArgumentException e) {
            LOG.errorf(
                    "cannot parse etcd value, keeping the previous one cluster=%s key=%s"
                            + " reason=%s",
                    cluster, part, e.getMessage());
        }
        return true;
    }

    /**
     * Prepares for reloading after etcd has lost its data or reverted to older data. Any value that
     * etcd has now replaces the cached one. Keys that etcd lacks are dropped, except for those in
     * {@link #RETAINED_KEYS}.
     */
    void markStaleAfterDataLoss() {
        values.keySet().stream().filter(RETAINED_KEYS::contains).forEach(outlived::add);
    }

    /**
     * Drops the values cached from before etcd's data loss that the given key supersedes. The
     * current cluster file is selected by revision, so keys from before and after the loss must
     * never be mixed.
     */
    private void dropSuperseded(String part) {
        Set<String> replaced = DECLARING.contains(part) ? DECLARING : Set.of(part);
        values.keySet().removeIf(known -> outlived.contains(known) && replaced.contains(known));
        outlived.removeAll(replaced);
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    ClusterView view(long revision) {
        Identities identities = value("identities", Identities.class);
        Restoration restoration = value("restoration", Restoration.class);
        KnownServers servers =
                KnownServers.of(
                        spec,
                        identities == null || restoration == null
                                ? identities
                                : restoration.applyTo(identities),
                        value("topology", Topology.class));
        return new ClusterView(
                cluster,
                revision,
                servers == null ? spec : servers.effective(),
                specError,
                get("decider"),
                get("topology"),
                get("recovery"),
                get("suspicion"),
                get("hold"),
                get("refusal"),
                get("switchover"),
                get("failover"),
                get("restart"),
                get("restoration"),
                get("major-upgrade"),
                get("site-take"),
                servers);
    }

    private void readDeclared(String part) {
        if (!DECLARING.contains(part)) {
            return;
        }
        DeclaredFile file = new DeclaredFile(get("spec"), get("file"), get("members"));
        Optional<StoredSpec> declared = file.current();
        if (declared.isEmpty()) {
            spec = null;
            specError = null;
        } else {
            read(declared.get(), file);
        }
    }

    private void read(StoredSpec stored, DeclaredFile file) {
        try {
            spec = file.withDiscoveredMembers(specReader.apply(stored));
            specError = null;
        } catch (UnknownEngine e) {
            spec = null;
            specError = e.getMessage();
            LOG.infof(
                    "ignoring cluster with unsupported engine cluster=%s reason=%s",
                    cluster, specError);
        } catch (RuntimeException e) {
            specError = e.getMessage() == null ? e.toString() : e.getMessage();
            LOG.errorf(
                    "stored cluster file is invalid, keeping the previous one cluster=%s reason=%s",
                    cluster, specError);
        }
    }

    @SuppressWarnings("unchecked")
    private <T> @Nullable Versioned<T> get(String part) {
        return (Versioned<T>) values.get(part);
    }

    private <T> @Nullable T value(String part, Class<T> type) {
        Versioned<?> found = values.get(part);
        return found == null ? null : type.cast(found.value());
    }

    private static @Nullable Class<?> typeOf(String part) {
        return switch (part) {
            case "spec", "file" -> StoredSpec.class;
            case "members" -> PatroniMembers.class;
            case "identities" -> Identities.class;
            case "decider" -> Member.class;
            case "topology" -> Topology.class;
            case "recovery" -> Journal.class;
            case "suspicion" -> Suspicion.class;
            case "hold" -> Hold.class;
            case "refusal" -> Refusal.class;
            case "switchover" -> SwitchoverRequest.class;
            case "failover" -> ForcedFailoverRequest.class;
            case "restart" -> RestartRequest.class;
            case "restoration" -> Restoration.class;
            case "major-upgrade" -> MajorUpgrade.class;
            case "site-take" -> SiteActivationRequest.class;
            default -> null;
        };
    }
}

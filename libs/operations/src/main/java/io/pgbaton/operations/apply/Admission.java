package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.migration.Migration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks an otherwise valid cluster spec against the state in etcd, before the spec is stored. */
final class Admission {

    private final Store store;

    Admission(Store store) {
        this.store = store;
    }

    /**
     * Returns a refusal with all objections of the first check that fails, or empty if all checks
     * pass.
     *
     * @param before the current spec; null if there is none or it cannot be parsed
     * @param snapshot the cluster's keys in etcd
     * @param adopted whether the stored topology is valid; if not, the checks that protect it are
     *     skipped
     */
    Optional<Refused> check(
            ClusterSpec next,
            @Nullable ClusterSpec before,
            ClusterSnapshot snapshot,
            boolean adopted) {
        Topology topology =
                snapshot.get(Key.topology(next.name()))
                        .filter(found -> adopted)
                        .map(Versioned::value)
                        .orElse(null);
        Optional<Refused> refused =
                refused(
                        "cluster "
                                + next.name()
                                + " was not stored, because it conflicts with other clusters:",
                        OtherClusters.objections(next, otherSpecs(next.name())));
        if (refused.isEmpty()) {
            refused = checkMigration(snapshot).or(() -> checkEngineChange(next, snapshot));
        }
        if (refused.isEmpty() && topology != null && before != null) {
            refused =
                    refused(
                            "cluster "
                                    + next.name()
                                    + " is left as it is, because the file's changes to the sites are not allowed:",
                            SiteChanges.objections(before, next, topology, busy(snapshot)));
        }
        if (refused.isEmpty() && topology != null && !engineDiscoversNodes(next, before)) {
            refused =
                    refused(
                            "cluster "
                                    + next.name()
                                    + " is left as it is, because the file removes nodes that are still needed:",
                            removals(next, topology, snapshot));
        }
        if (refused.isEmpty() && topology != null && before != null) {
            refused =
                    refused(
                            "cluster "
                                    + next.name()
                                    + " is left as it is, because the file's address changes are not allowed:",
                            AddressChanges.objections(before, next));
        }
        return refused;
    }

    /**
     * Refuses a change of engine after adoption, because neither engine takes over the other's
     * standbys, slots and synchronous replication.
     */
    private static Optional<Refused> checkEngineChange(ClusterSpec next, ClusterSnapshot snapshot) {
        return snapshot.declaredFile()
                .readIfParsable()
                .filter(before ->
                        before.engine() != next.engine()
                                && snapshot.get(Key.topology(next.name())).isPresent())
                .map(before -> before.engine().name().toLowerCase(Locale.ROOT))
                .map(engine ->
                        new Refused(
                                "cluster %s is not changed: apply cannot change spec.engine of an adopted cluster; keep engine: %s, or use pgbaton migrate"
                                        .formatted(next.name(), engine),
                                List.of()));
    }

    /** Refuses a file that a running migration would overwrite. */
    private static Optional<Refused> checkMigration(ClusterSnapshot snapshot) {
        return snapshot.get(Migration.key(snapshot.cluster()))
                .map(Versioned::value)
                .filter(migration -> !migration.targetInControl())
                .map(migration ->
                        new Refused(
                                "cluster %s is left as it is, because a migration is in progress; complete it first: %s"
                                        .formatted(
                                                snapshot.cluster(),
                                                Migration.command(
                                                        snapshot.cluster(), migration.target())),
                                List.of()));
    }

    private static boolean busy(ClusterSnapshot snapshot) {
        String cluster = snapshot.cluster();
        return snapshot.get(Key.recovery(cluster))
                        .filter(journal -> !journal.value().phase().terminal())
                        .isPresent()
                || snapshot.get(Key.restoration(cluster))
                        .filter(request -> !request.value().hasEnded())
                        .isPresent()
                || snapshot.get(Key.majorUpgrade(cluster))
                        .filter(request -> !request.value().hasEnded())
                        .isPresent();
    }

    private static Optional<Refused> refused(String reason, List<String> objections) {
        return objections.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refused(reason, objections));
    }

    /**
     * Returns whether the engine is unchanged and discovers the nodes itself, so that neither file
     * lists them.
     */
    private static boolean engineDiscoversNodes(ClusterSpec next, @Nullable ClusterSpec before) {
        return next.engine().discoversNodes() && before != null && before.engine() == next.engine();
    }

    /**
     * Returns a warning if too few of the spec's vantages have a running health-monitor to form a
     * majority.
     */
    Optional<String> missingMonitorsWarning(ClusterSpec spec) {
        List<String> named = spec.failover().vantages();
        List<String> watched = new ArrayList<>(named);
        String prefix = Key.monitorsPrefix();
        watched.retainAll(
                store.list(prefix).entries().stream()
                        .map(entry -> entry.path().substring(prefix.length()).split("/", 2)[0])
                        .toList());
        return watched.size() >= spec.failover().majority()
                ? Optional.empty()
                : Optional.of(
                        "health-monitors are running at %s of the vantages %s; an automatic failover requires %d vantages to agree"
                                .formatted(
                                        watched.isEmpty() ? "none" : String.join(", ", watched),
                                        String.join(", ", named),
                                        spec.failover().majority()));
    }

    private static List<String> removals(
            ClusterSpec next, Topology topology, ClusterSnapshot snapshot) {
        return RemovedNodes.objections(
                next,
                topology,
                snapshot.get(Key.recovery(next.name())).map(Versioned::value).orElse(null),
                snapshot.values(Key.epochsPrefix(next.name()), EpochRecord.class));
    }

    /** Returns the specs of all other clusters, skipping any that cannot be parsed. */
    private List<ClusterSpec> otherSpecs(String cluster) {
        TreeSet<String> names = new TreeSet<>();
        for (Store.RawEntry entry : store.list(Key.clustersPrefix()).entries()) {
            names.add(entry.path().substring(Key.clustersPrefix().length()).split("/", 2)[0]);
        }
        names.remove(cluster);
        List<ClusterSpec> others = new ArrayList<>();
        for (String name : names) {
            DeclaredFile.of(store, name).readIfParsable().ifPresent(others::add);
        }
        return others;
    }
}

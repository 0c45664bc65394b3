package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PatroniMembers;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.MigrationRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores the progress of a migration between Patroni and pgbaton. Each write is one fenced
 * transaction (I1). Not thread-safe.
 */
public final class MigrationStore {

    private final String cluster;
    private final FencedKeys keys;
    private final JournalStore journalStore;

    MigrationStore(String cluster, FencedKeys keys, JournalStore journalStore) {
        this.cluster = cluster;
        this.keys = keys;
        this.journalStore = journalStore;
    }

    public Optional<Migration> current() {
        return keys.value(Migration.key(cluster));
    }

    public Optional<MigrationRequest> request() {
        return keys.value(MigrationRequest.key(cluster));
    }

    /** Stores the response to a request that changes nothing. */
    public void answer(MigrationRequest answered) {
        keys.commit(keys.change(MigrationRequest.key(cluster), answered));
    }

    /** Stores the response to a request together with the migration that it starts. */
    public void accept(MigrationRequest answered, Migration next, List<Change<?>> audit) {
        List<Change<?>> changes = new ArrayList<>(audit);
        changes.add(keys.change(MigrationRequest.key(cluster), answered));
        write(next, changes);
    }

    /** Stores the migration together with other changes, such as those to Patroni's keys. */
    public void write(Migration next, List<Change<?>> others) {
        List<Change<?>> changes = new ArrayList<>(others);
        changes.add(keys.change(Migration.key(cluster), next));
        if (next.phase() == Migration.Phase.GUARDED) {
            // No engine runs in this phase, so the forecast would keep promising a failover.
            changes.add(keys.change(Key.forecast(cluster), null));
        }
        keys.commit(changes.toArray(Change<?>[]::new));
    }

    /** Seals the first epoch after Patroni, and activates the streaming cluster file. */
    public void adopt(
            Migration migration,
            Topology topology,
            DeclaredFile stored,
            List<Change<?>> patroniKeys) {
        Migration next = migration.inPhase(Migration.Phase.PGBATON);
        List<Change<?>> changes = new ArrayList<>(patroniKeys);
        changes.add(keys.change(Key.identities(cluster), null));
        changes.addAll(activateFile(next, stored, topology.since()));
        changes.add(keys.change(Key.members(cluster), null));
        changes.add(keys.change(Migration.key(cluster), next));
        journalStore.adopt(topology, List.of(), changes);
    }

    /** Activates Patroni's cluster file, which ends pgbaton's failovers. */
    public void release(
            Migration migration,
            List<ClusterSpec.Node> members,
            DeclaredFile stored,
            List<Change<?>> patroniKeys,
            Instant now) {
        Migration next = migration.inPhase(Migration.Phase.GUARDED);
        List<Change<?>> changes = new ArrayList<>(patroniKeys);
        // The members come first, so that no watcher sees a cluster without nodes.
        changes.add(keys.change(Key.members(cluster), new PatroniMembers(members)));
        changes.addAll(activateFile(next, stored, now));
        changes.add(keys.change(Key.parameters(cluster), null));
        write(next, changes);
    }

    private static List<Change<?>> activateFile(Migration next, DeclaredFile stored, Instant now) {
        String yaml = next.fileOf(next.phase().engine());
        return new DeclaredFile(stored.spec(), stored.file(), null)
                .changesToReplaceWith(
                        new StoredSpec(yaml, next.author(), now),
                        ClusterSpecReader.readStored(yaml));
    }
}

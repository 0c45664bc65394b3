package io.pgbaton.cli.migrate;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.MigrationRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Submits a migration request to the decider, and prints its response and the migration's progress.
 */
final class MigrationProgress {

    private static final long POLL_MILLIS = 100;
    private static final int IN_PROGRESS = 3;

    private final Pgbaton root;
    private final Store store;
    private final String cluster;
    private final ClusterSpec.Engine target;
    private MigrationRequest.Report report = new MigrationRequest.Report(List.of(), List.of());

    MigrationProgress(Pgbaton root, Store store, String cluster, ClusterSpec.Engine target) {
        this.root = root;
        this.store = store;
        this.cluster = cluster;
        this.target = target;
    }

    /**
     * Stores the request, and waits for its pre-flight checks.
     *
     * @throws CommandException if the request is refused or gets no response
     */
    void submit(MigrationRequest request) {
        Key<MigrationRequest> key = MigrationRequest.key(cluster);
        ConfirmedWrite.put(store, key, store.get(key), request);
        report = awaitReport(key, request);
        if (!report.blockers().isEmpty()) {
            if (root.json()) {
                print("refused", "");
            }
            throw new CommandException(
                    "cluster %s cannot be migrated, and nothing was changed:\n  %s"
                            .formatted(cluster, String.join("\n  ", report.blockers())));
        }
        report.warnings().forEach(warning -> root.err().println("pgbaton: warning: " + warning));
    }

    private MigrationRequest.Report awaitReport(
            Key<MigrationRequest> key, MigrationRequest request) {
        while (true) {
            Versioned<MigrationRequest> stored =
                    store.get(key)
                            .filter(found -> found.value().id().equals(request.id()))
                            .orElseThrow(() ->
                                    new CommandException(
                                            "another migration request has replaced this one; see pgbaton audit"));
            MigrationRequest.Report answer = stored.value().report();
            if (answer != null) {
                return answer;
            }
            if (request.expired(now())
                    && ConfirmedWrite.commit(store, Change.delete(key, stored)).isPresent()) {
                throw new CommandException(
                        "no coordinator answered the request, so it was withdrawn; check that all coordinators are running this version of pgbaton");
            }
            root.external().sleep(POLL_MILLIS);
        }
    }

    /**
     * Prints each step until the migration has finished or the time is up, and returns the exit
     * status.
     */
    int follow(Duration wait) {
        Instant end = now().plus(wait);
        String printed = "";
        while (true) {
            Migration migration =
                    current()
                            .orElseThrow(() ->
                                    new CommandException(
                                            "etcd no longer has the migration; see pgbaton status"));
            if (migration.target() != target) {
                throw new CommandException(
                        "the migration was reversed by %s; to follow that, run: %s"
                                .formatted(
                                        migration.author(),
                                        Migration.command(cluster, migration.target())));
            }
            if (migration.finished()) {
                print("finished", "cluster %s is now managed by %s".formatted(cluster, manager()));
                return 0;
            }
            if (!migration.status().isEmpty() && !migration.status().equals(printed)) {
                printed = migration.status();
                root.err().println("pgbaton: " + printed);
            }
            if (!now().isBefore(end)) {
                print(
                        "in progress",
                        "the migration continues%s; to follow it, run: %s"
                                .formatted(
                                        migration.phase().failsOver()
                                                ? ""
                                                : ", and there is no automatic failover now",
                                        Migration.command(cluster, target)));
                return IN_PROGRESS;
            }
            root.external().sleep(POLL_MILLIS);
        }
    }

    int alreadyFinished() {
        print("unchanged", "cluster %s is already managed by %s".formatted(cluster, manager()));
        return 0;
    }

    /**
     * @param derivedFile the cluster file to show, or an empty string
     */
    int checksPassed(String derivedFile) {
        print(
                "possible",
                "cluster %s can be migrated to %s".formatted(cluster, manager())
                        + (derivedFile.isEmpty()
                                ? ""
                                : ", with this cluster file:\n\n" + derivedFile.strip()));
        return 0;
    }

    private void print(String outcome, String text) {
        if (!root.json()) {
            root.out().println(text);
            return;
        }
        Optional<Migration> migration = current();
        root.printJson(
                new TreeMap<>(
                        Map.of(
                                "cluster",
                                cluster,
                                "outcome",
                                outcome,
                                "phase",
                                migration
                                        .map(Migration::phase)
                                        .orElse(Migration.Phase.PATRONI)
                                        .name(),
                                "status",
                                migration.map(Migration::status).orElse(""),
                                "blockers",
                                report.blockers(),
                                "warnings",
                                report.warnings())));
    }

    private Optional<Migration> current() {
        return store.get(Migration.key(cluster)).map(Versioned::value);
    }

    private String manager() {
        return target == ClusterSpec.Engine.PATRONI ? "Patroni" : "pgbaton";
    }

    private Instant now() {
        return root.external().clock().instant();
    }
}

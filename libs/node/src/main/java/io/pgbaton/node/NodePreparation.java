package io.pgbaton.node;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.UnknownEngine;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prepares a node's data directory for one start of PostgreSQL. */
public final class NodePreparation {

    private final PreparationContext context;
    private final PrepareOptions options;
    private final Consumer<String> progress;
    private String reported = "";

    /**
     * @param progress receives clauses about the node, such as "is waiting: ...", without
     *     repetitions
     */
    public NodePreparation(
            PreparationContext context, PrepareOptions options, Consumer<String> progress) {
        this.context = context;
        this.options = options;
        this.progress = progress;
    }

    /**
     * Prepares the data directory, waiting as long as necessary. If root calls this for another
     * user's data, the whole process is run again as that user.
     *
     * @return the exit status of {@code node prepare}; with 0, PostgreSQL may start
     * @throws PreparationException if the data cannot be prepared
     */
    public int run() {
        DataDirectory directory = new DataDirectory(options.data());
        directory.check();
        OptionalInt asOwner = DataOwner.of(directory.data()).rerunAsOwner();
        if (asOwner.isPresent()) {
            return asOwner.getAsInt();
        }
        directory.requireStopped();
        directory.removeCopyMark();
        Volumes.of(directory.data()).removeUnreadableLostAndFound(directory.data());
        OwnFiles.makeDirectoriesWritable(directory.data());
        finishFirstCopy(directory);
        if (directory.wasInterrupted()) {
            reportProgress("is resuming an interrupted run");
        }
        if (ReleasedData.mayStart(directory, options.node())) {
            reportProgress("starts without etcd: its cluster was removed from pgbaton");
            new StartParameters(directory, options.newBinaries(), this::reportProgress)
                    .prepare(Map.of());
            return 0;
        }
        try (Store store = context.etcd().get()) {
            PreparationLoop.End end =
                    new PreparationLoop(context, store, directory, options, this::reportProgress)
                            .prepare();
            if (end.exitStatus == 0) {
                // The data of an interrupted clone may have been replaced in another way.
                new ReplacementFlag(directory.paths().work()).remove();
                boolean withEtcd = end == PreparationLoop.End.START;
                StartParameters parameters =
                        new StartParameters(directory, options.newBinaries(), this::reportProgress);
                parameters.keepLimitsOfStandbys(
                        options.node(), withEtcd ? parameterReport(store) : null);
                parameters.prepare(withEtcd ? declaredParameters(store) : Map.of());
                if (withEtcd) {
                    StartTokens.issue(
                            store,
                            () -> context.cluster(store),
                            options.node(),
                            directory.data(),
                            now(),
                            this::reportProgress);
                }
            }
            return end.exitStatus;
        } catch (UnknownEngine e) {
            reportProgress("is left unchanged: " + e.getMessage());
            return 0;
        }
    }

    private Map<String, String> declaredParameters(Store store) {
        try {
            return DeclaredFile.of(store, context.cluster(store))
                    .readIfParsable()
                    .<Map<String, String>>map(ClusterSpec::parameters)
                    .orElse(Map.of());
        } catch (StoreUnavailable | PreparationException e) {
            // The node's own record is enough for a rollback.
            return Map.of();
        }
    }

    private @Nullable ParameterReport parameterReport(Store store) {
        try {
            return store.get(Key.parameters(context.cluster(store)))
                    .map(Versioned::value)
                    .orElse(null);
        } catch (StoreUnavailable | PreparationException e) {
            return null;
        }
    }

    private void finishFirstCopy(DataDirectory directory) {
        FirstCopy copy = new FirstCopy(directory.data());
        while (copy.wasInterrupted()) {
            boolean finished =
                    directory.withLock(
                            this::reportProgress,
                            () -> {
                                if (copy.wasInterrupted()) {
                                    copy.finish();
                                }
                                return true;
                            });
            if (!finished) {
                context.sleep().accept(PreparationLoop.POLL_MILLIS);
            }
        }
    }

    private Instant now() {
        return context.clock().instant();
    }

    private void reportProgress(String what) {
        if (!what.equals(reported)) {
            reported = what;
            progress.accept(what);
        }
    }
}

package io.pgbaton.node;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.rejoin.Preparation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The data directory of an old primary. Counts the WAL that only this node has, and then rewinds or
 * re-clones the directory.
 *
 * @param work the path to which the directory was moved for this work
 * @param volumes its external tablespace and WAL directories
 */
record OldPrimaryData(String node, Path work, Volumes volumes, PostgresTools tools) {

    /** The result of an attempt to replace the data. */
    sealed interface Result {}

    /** The data is now a copy of the primary's. */
    record Replaced(Rejoin.How how) implements Result {}

    /** The data was not replaced, for a reason that is phrased to follow the node's name. */
    record Waiting(String reason) implements Result {}

    /** The rewind failed before it changed the data, and is to be tried again. */
    record Retry() implements Result {}

    /**
     * Counts the WAL and commits that only this node has.
     *
     * @return empty if they cannot be determined, because the WAL is gone or {@code pg_waldump} is
     *     not installed
     */
    Optional<Rejoin.Lost> countLostWal(
            Preparation.EtcdState known, Preparation.BecomeStandby follow) {
        WalDirectory wal = new WalDirectory(work.resolve("pg_wal"));
        OptionalInt newest = wal.timeline();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        int timeline = newest.getAsInt();
        return DivergedWal.endBeforeFork(timeline, DivergedWal.forks(known, follow.epoch()))
                .flatMap(from -> tools.countLostWal(wal, timeline, from));
    }

    /**
     * Makes the data a copy of the primary's, by {@code pg_rewind} if possible and otherwise by a
     * base backup.
     *
     * @param mayReclone whether a base backup may replace the data without an operator's approval
     * @param mayRetry whether a rewind that fails before it changes the data is tried again
     */
    Result rewindOrReclone(
            Preparation.BecomeStandby follow, Clone clone, boolean mayReclone, boolean mayRetry) {
        ClusterSpec spec = clone.spec();
        ClusterSpec.Node source = clone.source();
        if (!tools.acceptsReplicationRole(source, spec)) {
            return new Waiting(NodeRejoin.noAnswer(source.name()));
        }
        RewindTimelines timelines = new RewindTimelines(work, tools);
        boolean rewindable =
                !follow.cloneOnly()
                        && Files.exists(work.resolve("PG_VERSION"))
                        && !Files.exists(rewindFlagFile())
                        && timelines.targetIsRewindable();
        boolean unchanged = false;
        if (rewindable) {
            if (!timelines.prepareSource(source, spec)) {
                return new Waiting(
                        "is waiting for a checkpoint on %s, which pg_rewind needs on PostgreSQL 15; run CHECKPOINT there, or grant pg_checkpoint to %s"
                                .formatted(source.name(), spec.credentials().replication().user()));
            }
            Rewind.Outcome outcome = rewind(source, spec);
            if (outcome == Rewind.Outcome.REWOUND) {
                return new Replaced(Rejoin.How.REWOUND);
            }
            unchanged = outcome == Rewind.Outcome.UNCHANGED;
        }
        if (!tools.acceptsReplicationRole(source, spec)) {
            return new Waiting(NodeRejoin.noAnswer(source.name()));
        }
        if (unchanged && mayRetry) {
            return new Retry();
        }
        if (!mayReclone && hasFiles()) {
            throw new PreparationException(
                    node
                            + " cannot be rewound from "
                            + source.name()
                            + ", and must not start with its current data; "
                            + (unchanged
                                    ? "the data is unchanged, so correct the error above and run the command again; or, "
                                    : "")
                            + "to replace the data with a base backup,"
                            + " run the command again with --reclone");
        }
        clone.requireAllowed();
        volumes.requireOnlyWalFiles();
        DataRelocation.requireNoMountPointIn(work);
        mark();
        DataFiles.deleteRecursively(work);
        if (!clone.into(work, volumes)) {
            throw new PreparationException(
                    "the base backup of "
                            + source.name()
                            + " failed; run the command again with --reclone");
        }
        unmark();
        return new Replaced(Rejoin.How.RECLONED);
    }

    /**
     * Returns whether the directory has any data. An interrupted run may have left it empty, and
     * re-cloning then needs no approval.
     */
    private boolean hasFiles() {
        try (Stream<Path> files = Files.list(work)) {
            return files.anyMatch(file -> !DataRelocation.isForeignEntry(file));
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new PreparationException("cannot read " + work + ": " + e.getMessage(), e);
        }
    }

    private Rewind.Outcome rewind(ClusterSpec.Node source, ClusterSpec spec) {
        Rewind rewind = new Rewind(work, tools);
        List<SavedSlot> slots = SavedSlot.of(work);
        if (!rewind.completeCrashRecovery()) {
            return Rewind.Outcome.UNCHANGED;
        }
        mark();
        Rewind.Outcome outcome = rewind.run(source, spec);
        if (outcome == Rewind.Outcome.REWOUND) {
            slots.forEach(SavedSlot::restore);
        }
        if (outcome != Rewind.Outcome.DAMAGED) {
            unmark();
        }
        return outcome;
    }

    /**
     * Returns the path of a flag file that exists while the data may be incomplete. An interrupted
     * rewind leaves a mix of both nodes' data, which must not be rewound again (PostgreSQL manual,
     * pg_rewind). The same applies to an interrupted deletion or base backup.
     */
    private Path rewindFlagFile() {
        return work.resolveSibling(work.getFileName() + "-rewinding");
    }

    private void mark() {
        try {
            DataFiles.writeAndSync(rewindFlagFile(), new byte[0]);
            DataFiles.sync(Objects.requireNonNull(rewindFlagFile().toAbsolutePath().getParent()));
        } catch (IOException e) {
            throw new PreparationException(
                    "cannot write " + rewindFlagFile() + ": " + e.getMessage(), e);
        }
    }

    /** Removes the flag file, because the node has complete data again. */
    void unmark() {
        try {
            Files.deleteIfExists(rewindFlagFile());
        } catch (IOException e) {
            throw new PreparationException(
                    "cannot delete " + rewindFlagFile() + ": " + e.getMessage(), e);
        }
    }
}

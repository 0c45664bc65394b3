package io.pgbaton.node;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.rejoin.Preparation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/**
 * The data directory of an old primary. Counts the WAL that only this node has, and then rewinds or
 * re-clones the directory.
 *
 * @param work the path to which the directory was moved for this work
 */
record OldPrimaryData(String node, Path work, PostgresTools tools) {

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
     * base backup. Remove the {@link ReplacementFlag} before the result is moved into place.
     *
     * @param objection why a base backup must not replace the data, if there is a reason
     * @param waited waits for the node's turn to be recloned, and returns whether another node came
     *     first
     * @param mayRetry whether a rewind that fails before it changes the data is tried again
     */
    Result rewindOrReclone(
            Preparation.BecomeStandby follow,
            WorkingData working,
            Clone clone,
            Optional<String> objection,
            BooleanSupplier waited,
            boolean mayRetry) {
        Optional<Rejoin.How> completed = flag().completed(follow.epoch());
        if (completed.isPresent() && isUnstartedCopy()) {
            return new Replaced(completed.get());
        }
        ClusterSpec spec = clone.spec();
        ClusterSpec.Node source = clone.source();
        if (!tools.acceptsReplicationRole(source, spec)) {
            return new Waiting(NodeRejoin.noAnswer(source.name()));
        }
        RewindTimelines timelines = new RewindTimelines(work, tools);
        boolean rewindable =
                !follow.cloneOnly()
                        && Files.exists(work.resolve("PG_VERSION"))
                        && !flag().exists()
                        && !isUnstartedCopy()
                        && timelines.targetIsRewindable();
        boolean unchanged = false;
        if (rewindable) {
            if (!timelines.prepareSource(source, spec)) {
                return new Waiting(
                        "is waiting for a checkpoint on %s, which pg_rewind needs on PostgreSQL 15; run CHECKPOINT there, or grant pg_checkpoint to %s"
                                .formatted(source.name(), spec.credentials().replication().user()));
            }
            Rewind.Outcome outcome = rewind(source, spec, working);
            if (outcome == Rewind.Outcome.REWOUND) {
                return replaced(Rejoin.How.REWOUND, follow);
            }
            unchanged = outcome == Rewind.Outcome.UNCHANGED;
        }
        if (!tools.acceptsReplicationRole(source, spec)) {
            return new Waiting(NodeRejoin.noAnswer(source.name()));
        }
        if (unchanged && mayRetry) {
            return new Retry();
        }
        if (objection.isPresent() && !flag().isCloning() && hasFiles()) {
            throw new PreparationException(
                    node
                            + " cannot be rewound from "
                            + source.name()
                            + ", and must not start with its current data; it is not recloned, because "
                            + objection.get()
                            + "; "
                            + (unchanged
                                    ? "the data is unchanged, so correct the error above and run the command again; or, "
                                    : "")
                            + "to replace the data with a base backup,"
                            + " run the command again with --reclone");
        }
        clone.requireAllowed();
        if (waited.getAsBoolean()) {
            return new Waiting("is next to be recloned");
        }
        Volumes volumes = working.volumes();
        Optional<CloneTarget> target = CloneTarget.query(work, volumes, source, spec, tools);
        if (target.isEmpty()) {
            return new Waiting(NodeRejoin.noAnswer(source.name()));
        }
        target.get().requireWritable();
        target.get().requireSpace();
        DataRelocation.requireNoMountPointIn(work);
        tools.requireNotStopped();
        working.removeOwnFiles();
        flag().markCloning();
        DataFiles.deleteRecursively(work);
        if (!clone.into(work, volumes)) {
            throw new PreparationException(
                    "the base backup of "
                            + source.name()
                            + " failed; run the command again with --reclone");
        }
        return replaced(Rejoin.How.RECLONED, follow);
    }

    /**
     * Returns whether the directory has any data. An interrupted run may have left it empty, and
     * re-cloning then needs no approval.
     */
    private boolean hasFiles() {
        return DataFiles.list(work).stream().anyMatch(file -> !DataRelocation.isForeignEntry(file));
    }

    private Rewind.Outcome rewind(ClusterSpec.Node source, ClusterSpec spec, WorkingData working) {
        Rewind rewind = new Rewind(work, tools);
        List<SavedSlot> slots = SavedSlot.of(work);
        if (!rewind.completeCrashRecovery()) {
            return Rewind.Outcome.UNCHANGED;
        }
        tools.requireNotStopped();
        working.removeOwnFiles();
        flag().markRewinding();
        Rewind.Outcome outcome = rewind.run(source, spec);
        switch (outcome) {
            case REWOUND -> SavedSlot.replaceAll(work, slots);
            case UNCHANGED -> {
                flag().remove();
                working.restoreOwnFiles();
            }
            case DAMAGED -> {}
        }
        return outcome;
    }

    private Replaced replaced(Rejoin.How how, Preparation.BecomeStandby follow) {
        if (isUnstartedCopy()) {
            flag().markComplete(how, follow.epoch());
        } else {
            flag().remove();
        }
        return new Replaced(how);
    }

    /**
     * Returns whether the data is a rewind's or base backup's result on which no server has run. It
     * cannot be rewound: the crash recovery that precedes a rewind would write WAL on its source's
     * timeline, where pg_rewind looks for no differences.
     */
    private boolean isUnstartedCopy() {
        return Files.exists(work.resolve("backup_label"));
    }

    private ReplacementFlag flag() {
        return new ReplacementFlag(work);
    }
}

package io.pgbaton.cli.node;

import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.rejoin.Preparation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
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
record OldPrimaryData(String node, Path work, Volumes volumes, Binaries binaries) {

    /**
     * Counts the WAL and commits that only this node has.
     *
     * @return empty if they cannot be determined, because the WAL is gone or {@code pg_waldump} is
     *     not installed
     */
    Optional<Rejoin.Lost> lost(Preparation.Known known, Preparation.Follow follow) {
        WalFolder wal = new WalFolder(work.resolve("pg_wal"));
        OptionalInt newest = wal.timeline();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        int timeline = newest.getAsInt();
        return LostTail.leftAt(timeline, LostTail.forks(known, follow.epoch()))
                .flatMap(from -> binaries.lost(wal, timeline, from));
    }

    /**
     * Makes the data a copy of the primary's, by {@code pg_rewind} if possible and otherwise by a
     * base backup.
     *
     * @param mayReclone whether a base backup may replace the data without an operator's approval
     * @return the method used; empty if the primary does not accept connections, in which case the
     *     data is not replaced
     */
    Optional<Rejoin.How> replace(Preparation.Follow follow, ClusterSpec spec, boolean mayReclone) {
        ClusterSpec.Node source = spec.nodeOrThrow(follow.primary());
        if (!binaries.lets(source, spec)) {
            return Optional.empty();
        }
        boolean rewindable =
                !follow.cloneOnly()
                        && Files.exists(work.resolve("PG_VERSION"))
                        && !Files.exists(rewinding());
        if (rewindable) {
            mark();
            if (rewound(source, spec)) {
                unmark();
                return Optional.of(Rejoin.How.REWOUND);
            }
        }
        if (!binaries.lets(source, spec)) {
            return Optional.empty();
        }
        if (!mayReclone && hasFiles()) {
            throw new Trouble(
                    node
                            + " cannot be rewound from "
                            + source.name()
                            + ", and must not start with its current data; to replace the data with a base backup,"
                            + " run the command again with --reclone");
        }
        volumes.check();
        DataRelocation.requireNoMountPointIn(work);
        DataFiles.deleteRecursively(work);
        binaries.renewSlot(SlotNames.of(follow.epoch(), node), source, spec);
        if (!binaries.baseBackup(work, volumes, source, spec)) {
            throw new Trouble(
                    "the base backup of " + source.name() + " failed; run the command again");
        }
        unmark();
        return Optional.of(Rejoin.How.RECLONED);
    }

    /**
     * Returns whether the directory has any data. An interrupted run may have left it empty, and
     * re-cloning then needs no approval.
     */
    private boolean hasFiles() {
        try (Stream<Path> files = Files.list(work)) {
            return files.anyMatch(file -> !DataRelocation.beside(file));
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new Trouble("cannot read " + work + ": " + e.getMessage(), e);
        }
    }

    private boolean rewound(ClusterSpec.Node source, ClusterSpec spec) {
        Optional<Path> lent = SeparateConfiguration.lend(work, binaries);
        List<KeptSlot> slots = KeptSlot.of(work);
        try {
            boolean rewound = binaries.rewind(work, source, spec);
            if (rewound) {
                slots.forEach(KeptSlot::putBack);
            }
            return rewound;
        } finally {
            lent.ifPresent(DataFiles::deleteRecursively);
        }
    }

    /**
     * Returns the path of a flag file that exists from the start of a rewind until it succeeds. An
     * interrupted rewind leaves a mix of both nodes' data, which must not be rewound again
     * (PostgreSQL manual, pg_rewind).
     */
    private Path rewinding() {
        return work.resolveSibling(work.getFileName() + "-rewinding");
    }

    private void mark() {
        try {
            Files.createFile(rewinding());
        } catch (IOException e) {
            throw new Trouble("cannot write " + rewinding() + ": " + e.getMessage(), e);
        }
    }

    private void unmark() {
        try {
            Files.deleteIfExists(rewinding());
        } catch (IOException e) {
            throw new Trouble("cannot delete " + rewinding() + ": " + e.getMessage(), e);
        }
    }
}

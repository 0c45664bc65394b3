package io.pgbaton.backup.restore;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.UnreachableTarget;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.backup.host.RestoreDirectories;
import io.pgbaton.backup.plan.RepositoryContents;
import io.pgbaton.backup.plan.RestorePlan;
import io.pgbaton.backup.plan.RunningCluster;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores a separate copy of a cluster, using only the repository. Makes a {@link RestorePlan},
 * has {@link Recovery} carry it out, and records each deviation from it.
 *
 * @param progress receives a message for each step
 * @param archiver consulted before a file is declared missing from the repository
 */
public record Restore(
        ClusterSpec spec, RestoreGoal goal, Consumer<String> progress, Archiver archiver) {

    /** The archiver of a running primary, which may be about to deliver a file. */
    @FunctionalInterface
    public interface Archiver {
        /**
         * Waits until the primary has archived a WAL file.
         *
         * @param arrived checks whether the repository has the file
         * @return false if the archiver has stalled, or the primary is unreachable
         */
        boolean await(String file, BooleanSupplier arrived);
    }

    /** A plan, and the repository that it is for. */
    private record Source(BackupTool tool, RestorePlan plan) {}

    /**
     * Creates a restore that uses the repository's current contents, without waiting for a primary
     * to archive.
     */
    public Restore(ClusterSpec spec, RestoreGoal goal, Consumer<String> progress) {
        this(spec, goal, progress, (file, arrived) -> false);
    }

    /**
     * Returns the repositories to restore from.
     *
     * @throws BackupException if the backup tool or its configuration is missing on this host
     */
    public List<BackupTool> repositories() {
        BackupTool tool = BackupTool.of(Objects.requireNonNull(spec.backup()));
        tool.check();
        return tool.repositories();
    }

    /**
     * Returns the plan that an in-place restore would follow.
     *
     * @throws TablespacesNotSupported if its backup has tablespaces
     * @throws UnreachableTarget if all repositories are readable and none can reach the target
     * @throws BackupException if a repository is unreadable and no other can reach the target
     */
    public RestorePlan planInPlace() {
        Source first = sources(repositories(), new ArrayList<>()).getFirst();
        if (!first.tool().tablespaces(first.plan().backup()).isEmpty()) {
            throw new TablespacesNotSupported();
        }
        return first.plan();
    }

    /**
     * Restores a copy from the first repository from which the recovery target can be reached.
     *
     * @throws BackupException if the restore fails; the directory is then kept for inspection
     */
    public Restored restoreTo(Path directory) {
        Path data = checkTargetDirectory(directory);
        return restoreFrom(repositories(), data);
    }

    /** Restores a copy from the first of the given repositories from which that succeeds. */
    public Restored restoreFrom(List<BackupTool> repositories, Path data) {
        long start = System.nanoTime();
        List<String> deviations = new ArrayList<>();
        List<Source> sources = sources(repositories, deviations);
        for (Source source : sources) {
            try {
                return follow(source, data, deviations)
                        .with(deviations, Duration.ofNanos(System.nanoTime() - start));
            } catch (BackupException e) {
                if (source.equals(sources.getLast()) || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                report(deviations, notUsed(source.tool(), e.getMessage()));
            }
        }
        throw new IllegalStateException("no repository was tried");
    }

    /**
     * Plans the restore from each repository. One that lacks the timeline that another would
     * restore is outdated, and is omitted.
     */
    private List<Source> sources(List<BackupTool> repositories, List<String> deviations) {
        List<Source> sources = new ArrayList<>();
        List<BackupException> failures = new ArrayList<>();
        for (BackupTool tool : repositories) {
            try {
                sources.add(new Source(tool, plan(tool)));
            } catch (BackupException e) {
                failures.add(e);
                if (repositories.size() > 1) {
                    report(deviations, notUsed(tool, e.getMessage()));
                }
            }
        }
        int timeline =
                sources.stream()
                        .mapToInt(source -> source.plan().timeline())
                        .max()
                        .orElseThrow(() ->
                                failures.stream()
                                        .min(
                                                Comparator.comparing(
                                                        UnreachableTarget.class::isInstance))
                                        .orElseThrow());
        for (Source source : List.copyOf(sources)) {
            if (source.plan().timeline() < timeline) {
                sources.remove(source);
                report(deviations, notUsed(source.tool(), "it lacks timeline " + timeline));
            }
        }
        return sources;
    }

    private static String notUsed(BackupTool tool, @Nullable String why) {
        return tool.repository() + " was not used: " + why;
    }

    private RestorePlan plan(BackupTool tool) {
        RepositoryContents contents = RepositoryContents.read(tool);
        int current = goal.cluster().timeline();
        if (goal.cluster().owns(contents)
                && !contents.backups().isEmpty()
                && contents.timelines().last() < current) {
            String file = ArchivedFile.historyName(current);
            progress.accept("waiting for the primary to archive " + file);
            if (archiver.await(
                    file, () -> ArchiveListing.read(tool).history(current).isPresent())) {
                contents = RepositoryContents.read(tool);
            }
        }
        RestorePlan plan = RestorePlan.of(contents, goal.target(), goal.cluster());
        RestoreGoal.Announced announced = goal.announced();
        if (announced == null) {
            return plan;
        }
        if (plan.timeline() != announced.timeline()) {
            throw new UnreachableTarget(
                    "the plan announced timeline %d, but the target is now on timeline %d; run pgbaton restore --cancel, and restore again"
                            .formatted(announced.timeline(), plan.timeline()));
        }
        return plan.preferring(announced.backup());
    }

    private Restored follow(Source source, Path data, List<String> deviations) {
        RestorePlan plan = source.plan();
        RestoreGoal.Announced announced = goal.announced();
        if (announced != null && !announced.backup().equals(plan.backup().label())) {
            boolean listed =
                    plan.contents().backups().stream()
                            .anyMatch(backup -> backup.label().equals(announced.backup()));
            report(
                    deviations,
                    "the announced backup %s was not used, because %s is no longer in the repository"
                            .formatted(
                                    announced.backup(),
                                    listed ? "a backup that it depends on" : "it"));
        }
        String system = goal.cluster().system();
        boolean takeover =
                goal.continuesArchive()
                        && (system == null || !system.equals(plan.contents().system()));
        ArchiveTakeover archive = new ArchiveTakeover(source.tool(), plan.contents().archive());
        if (takeover) {
            archive.awaitQuiet(progress);
        }
        Restored restored =
                avoidingPartlyDroppedDatabases(
                        new Recovery(this, source.tool(), data), plan, deviations);
        if (takeover) {
            archive.requireUnchanged();
        }
        return restored;
    }

    private Restored avoidingPartlyDroppedDatabases(
            Recovery recovery, RestorePlan plan, List<String> deviations) {
        try {
            return searching(recovery, plan, true, deviations);
        } catch (PartlyDroppedDatabase within) {
            String earlier = within.getMessage() + ", so recovery stops one commit earlier";
            progress.accept(earlier);
            RestorePlan before =
                    RestorePlan.of(
                            plan.contents(),
                            RecoveryTarget.at(within.earlierTarget()).onTimeline(plan.timeline()),
                            RunningCluster.NONE);
            try {
                Restored restored =
                        recovery.run(
                                before.preferring(plan.backup().label()),
                                within.withMissingFiles(),
                                true,
                                Long.MAX_VALUE);
                deviations.add(earlier);
                return restored;
            } catch (PartlyDroppedDatabase again) {
                progress.accept(
                        "restoring to the original target, because these databases were already partly dropped before it: "
                                + String.join(", ", again.databases()));
                return searching(recovery, plan, false, deviations);
            }
        }
    }

    /**
     * Recovers from ever older backups, if only replaying the WAL shows whether a backup precedes
     * the target.
     */
    private Restored searching(
            Recovery recovery, RestorePlan first, boolean strict, List<String> deviations) {
        RestorePlan plan = first;
        long searchedFrom = Long.MAX_VALUE;
        while (true) {
            try {
                return recovery.run(plan, Set.of(), strict, searchedFrom);
            } catch (TargetNotFound e) {
                String label = plan.backup().label();
                searchedFrom = e.firstSearchedSegment();
                plan = plan.withEarlierBackup().orElseThrow(() -> e);
                report(
                        deviations,
                        "backup %s was not used, because %s does not follow it"
                                .formatted(label, plan.target().describe()));
            }
        }
    }

    private void report(List<String> deviations, String what) {
        if (!deviations.contains(what)) {
            deviations.add(what);
        }
        progress.accept(what);
    }

    /**
     * Checks that a directory can receive a copy: it must be absent, empty, or hold an earlier
     * copy, which will be replaced.
     *
     * @return the directory's path with symbolic links resolved
     * @throws BackupException if the directory contains anything else
     */
    public static Path checkTargetDirectory(Path directory) {
        Path data = RestoreDirectories.realPath(directory);
        new RestoreDirectories(data).requireReplaceable();
        return data;
    }

    /**
     * Returns whether a restore has already started in a directory, so that another one will reuse
     * its contents.
     */
    public static boolean hasStarted(Path directory) {
        return new RestoreDirectories(RestoreDirectories.realPath(directory)).containsCopy();
    }
}

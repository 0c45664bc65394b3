package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.operations.rejoin.Preparation;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes a node a standby of the current primary, by rewinding or cloning its data. */
final class NodeRejoin {

    /** How often a rewind that changed nothing is repeated while the primary is reachable. */
    private static final int REWIND_RETRIES = 2;

    private final PreparationContext context;
    private final Store store;
    private final DataDirectory directory;
    private final PrepareOptions options;
    private final PreparationPlanner planner;
    private final SitePreparationSteps site;
    private final Consumer<String> report;
    private final String node;
    private final PostgresTools tools;
    private final StandbyLimits limits;
    private Rejoin.@Nullable Lost lost;
    private int rewindRetries;

    /**
     * @param report receives progress messages
     */
    NodeRejoin(
            PreparationContext context,
            Store store,
            DataDirectory directory,
            PrepareOptions options,
            PreparationPlanner planner,
            SitePreparationSteps site,
            Consumer<String> report) {
        this.context = context;
        this.store = store;
        this.directory = directory;
        this.options = options;
        this.planner = planner;
        this.site = site;
        this.report = report;
        this.node = options.node();
        this.tools = options.newBinaries();
        this.limits = new StandbyLimits(tools, report);
    }

    /**
     * Makes the node a standby of the primary, while holding the data directory's lock. Returns
     * false if the caller must plan again, for example because the epoch has changed or the primary
     * cannot be copied.
     */
    boolean becomeStandby(Preparation.BecomeStandby follow) {
        return directory.withLock(
                report,
                () -> {
                    // Check again under the lock, so that work that another run has just finished
                    // is not repeated.
                    Optional<PreparationPlan> plan = planner.replanIfUnchanged(follow);
                    return plan.isPresent() && becomeStandbyLocked(follow, plan.get());
                });
    }

    private boolean becomeStandbyLocked(Preparation.BecomeStandby follow, PreparationPlan plan) {
        ClusterSpec spec = plan.spec();
        String primary = follow.primary();
        Epoch epoch = follow.epoch();
        if (!tools.acceptsReplicationRole(spec.nodeOrThrow(primary), spec)) {
            report.accept(noAnswer(primary));
            return false;
        }
        Optional<String> unidentified = CopySource.objection(plan.servers(), primary, tools);
        if (unidentified.isPresent()) {
            report.accept("is waiting: " + unidentified.get());
            return false;
        }
        if (!options.reclone()) {
            new SystemIdentifierCheck(tools)
                    .check(node, directory.data(), spec.nodeOrThrow(primary), spec);
        }
        report.accept("is becoming a standby of " + primary + " in epoch " + epoch);
        try (RejoinReporter reporter =
                        new RejoinReporter(
                                store, Key.rejoining(spec.name(), node), tools::progress);
                StopDelay _ = new StopDelay(this::stop)) {
            if (directory.empty()) {
                return cloneIntoEmptyDirectory(follow, plan);
            }
            return plan.sealed(epoch)
                    ? rewindOrReclone(follow, plan, reporter)
                    : recloneKeepingPreviousData(follow, plan);
        }
    }

    private void stop() {
        report.accept("is stopping; a running pg_rewind finishes first");
        tools.stop();
    }

    /**
     * Returns whether another node came first. A reclone that an operator asks for does not wait.
     */
    private boolean awaitTurn(RejoinReporter reporter, ClusterSpec spec) {
        if (options.reclone()) {
            return false;
        }
        reporter.publish();
        return new CloneQueue(store, spec.name(), node).awaitTurn(this::pauseInQueue);
    }

    private void pauseInQueue(String other) {
        report.accept(
                "is waiting for the rejoin of "
                        + other
                        + ", because only one node is recloned at a time");
        tools.requireNotStopped();
        context.sleep().accept(PreparationLoop.POLL_MILLIS);
    }

    private Clone cloneOf(Preparation.BecomeStandby follow, ClusterSpec spec) {
        Optional<Rejoin> last;
        try {
            last = store.get(Key.rejoin(spec.name(), follow.epoch(), node)).map(Versioned::value);
        } catch (StoreUnavailable e) {
            last = Optional.empty();
        }
        return new Clone(
                spec.nodeOrThrow(follow.primary()),
                spec,
                SlotNames.of(follow.epoch(), node),
                CloneAttempts.of(directory.paths().cloneAttempts(), follow.epoch(), last),
                options.reclone(),
                tools);
    }

    /**
     * Rewinds the node's data, or replaces it with a base backup if that is necessary and allowed.
     *
     * @return false if the primary is unreachable, the rewind is to be repeated, or the node has to
     *     follow another epoch by now
     */
    private boolean rewindOrReclone(
            Preparation.BecomeStandby follow, PreparationPlan plan, RejoinReporter reporter) {
        ClusterSpec spec = plan.spec();
        String primary = follow.primary();
        limits.readOwnLimits(directory.data());
        directory.working().moveAside();
        OldPrimaryData old = new OldPrimaryData(node, directory.paths().work(), tools);
        SiteRecord.BranchPoint left = plan.left();
        if (lost == null && !new ReplacementFlag(directory.paths().work()).exists()) {
            // Count only once, because a rewind or base backup replaces this WAL.
            lost =
                    (left == null
                                    ? old.countLostWal(plan.known(), follow)
                                    : site.countLostWal(left))
                            .orElse(null);
            report.accept(
                    "is discarding the WAL that no other node has: "
                            + (lost == null ? "amount unknown" : lost));
        }
        Optional<Path> kept = saveAcknowledgedCommits(plan);
        Rejoin.How how;
        switch (old.rewindOrReclone(
                follow,
                directory.working(),
                cloneOf(follow, spec),
                options.recloneObjection(spec, plan.known(), left, directory.paths().work()),
                () -> awaitTurn(reporter, spec),
                rewindRetries < REWIND_RETRIES)) {
            case OldPrimaryData.Replaced replaced -> how = replaced.how();
            case OldPrimaryData.Retry _ -> {
                rewindRetries++;
                report.accept("repeats the rewind, which failed before it changed any data");
                return false;
            }
            case OldPrimaryData.Waiting waiting -> {
                report.accept(waiting.reason());
                return false;
            }
        }
        if (planner.replanIfUnchanged(follow).isEmpty()) {
            return false;
        }
        List<AutoConf.Setting> settings = new ArrayList<>(settings(plan, follow));
        settings.addAll(limits.reportSettingsToRaise(directory.paths().work()));
        new ReplacementFlag(directory.paths().work()).remove();
        directory.working().moveIntoPlace(settings);
        recordInEtcd(
                new Rejoin(
                        node,
                        follow.epoch(),
                        how,
                        lost,
                        now(),
                        false,
                        kept.map(Path::toString).orElse(null)));
        report.accept(how.label() + "; starts as a standby of " + primary);
        return true;
    }

    /**
     * Saves a copy of the data if the other site, or a forced failover after an edited quorum rule,
     * has left commits behind.
     */
    private Optional<Path> saveAcknowledgedCommits(PreparationPlan plan) {
        SiteRecord.BranchPoint left = plan.left();
        boolean hasWal =
                new WalDirectory(directory.paths().work().resolve("pg_wal")).timeline().isPresent();
        boolean hasCommits = lost == null ? left == null || left.forced() : lost.transactions() > 0;
        DivergedCopy copy = new DivergedCopy(node, directory, tools, report);
        return (left == null
                        ? plan.known().replacedWithUnconfirmedCommits(node, directory.promise())
                        : Optional.of(left.epoch()))
                .flatMap(epoch -> copy.save(epoch, hasWal && hasCommits && !options.discard()));
    }

    /**
     * Fills an empty data directory with a base backup. There is no data to lose, so this needs no
     * {@code --reclone}.
     *
     * @return false if the node has to follow another epoch by now
     */
    private boolean cloneIntoEmptyDirectory(
            Preparation.BecomeStandby follow, PreparationPlan plan) {
        ClusterSpec spec = plan.spec();
        ClusterSpec.Node source = spec.nodeOrThrow(follow.primary());
        FirstCopy copy = new FirstCopy(directory.data());
        report.accept("has no data; taking a base backup of " + source.name());
        copy.take(cloneOf(follow, spec));
        if (planner.replanIfUnchanged(follow).isEmpty()) {
            copy.discard();
            return false;
        }
        // An operator may have deleted the remains of an interrupted rewind, but not their flag
        // file.
        new ReplacementFlag(directory.paths().work()).remove();
        copy.install(settings(plan, follow));
        recordInEtcd(new Rejoin(node, follow.epoch(), Rejoin.How.RECLONED, null, now(), false));
        report.accept(Rejoin.How.RECLONED.label() + "; starts as a standby of " + follow.primary());
        return true;
    }

    /**
     * Clones a candidate whose epoch is not sealed yet into a separate directory, and keeps the
     * node's old data. If the candidate fails next, that data may be the last copy of acknowledged
     * commits.
     *
     * @return false if the node has to follow another epoch by now, or may not be re-cloned
     */
    private boolean recloneKeepingPreviousData(
            Preparation.BecomeStandby follow, PreparationPlan plan) {
        ClusterSpec spec = plan.spec();
        if (!options.reclone() && spec.rejoin().reclone() == ClusterSpec.Reclone.ASK) {
            String needed =
                    " needs this node as a standby before it can accept writes; run the command with --reclone to clone it";
            report.accept("is waiting: " + follow.primary() + needed);
            return false;
        }
        ClusterSpec.Node source = spec.nodeOrThrow(follow.primary());
        if (!tools.baseBackup(
                directory.replacement().clearStagingDirectory(), Volumes.NONE, source, spec)) {
            String untouched = " failed, and this node's data is unchanged; run the command again";
            throw new PreparationException("the base backup of " + source.name() + untouched);
        }
        Optional<PreparationPlan> current = planner.replanIfUnchanged(follow);
        if (current.isEmpty()) {
            return false;
        }
        directory.replacement().replaceWithStagedCopy();
        OldPrimaryData old = new OldPrimaryData(node, directory.paths().previousData(), tools);
        lost = old.countLostWal(current.get().known(), follow).orElse(null);
        directory.working().moveIntoPlace(settings(plan, follow));
        recordInEtcd(new Rejoin(node, follow.epoch(), Rejoin.How.RECLONED, lost, now(), false));
        report.accept(Rejoin.How.RECLONED.label() + "; starts as a standby of " + follow.primary());
        report.accept(
                "keeps its previous data in "
                        + directory.paths().previousData()
                        + " until you delete it");
        return true;
    }

    static String noAnswer(String primary) {
        return "is waiting: "
                + primary
                + " is unreachable, or rejects the replication role (see its server log)";
    }

    private List<AutoConf.Setting> settings(
            PreparationPlan plan, Preparation.BecomeStandby follow) {
        return List.of(
                new AutoConf.Setting(
                        "primary_conninfo",
                        Conninfo.of(plan.spec(), node, follow.primary(), plan.routes())),
                new AutoConf.Setting("primary_slot_name", SlotNames.of(follow.epoch(), node)),
                new AutoConf.Setting(
                        "synchronous_standby_names", StandbyNames.UNSATISFIABLE.value()),
                new AutoConf.Setting("default_transaction_read_only", "off"));
    }

    /**
     * Records the rejoin in etcd, for the decider's event and for {@code pgbaton history}. The node
     * starts even if this fails.
     */
    private void recordInEtcd(Rejoin rejoin) {
        try {
            Key<Rejoin> key = Key.rejoin(context.cluster(store), rejoin.epoch(), node);
            ConfirmedWrite.put(store, key, store.get(key), rejoin);
        } catch (StoreUnavailable e) {
            report.accept("could not record in etcd that it was " + rejoin.how().label());
        }
    }

    private Instant now() {
        return context.clock().instant();
    }
}

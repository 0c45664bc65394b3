package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.rejoin.Preparation;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the steps of {@code node prepare} until it is decided whether PostgreSQL may be started.
 */
final class PreparationLoop {

    /** The result of a preparation. */
    enum End {
        START(0),
        START_WITHOUT_ETCD(0),
        REMOVED(1),
        NO_DATABASE_YET(3);

        final int exitStatus;

        End(int exitStatus) {
            this.exitStatus = exitStatus;
        }
    }

    /** The pause before {@code node prepare} checks again for something that it is waiting for. */
    static final long POLL_MILLIS = 500;

    private static final String EMPTY_PRIMARY_REMEDY =
            "restore its data directory, or force a failover: pgbaton failover --force";

    private final PreparationContext context;
    private final Store store;
    private final DataDirectory directory;
    private final PrepareOptions options;
    private final Consumer<String> report;
    private final PreparationPlanner planner;
    private final NodeRejoin rejoin;

    /**
     * @param report receives progress messages
     */
    PreparationLoop(
            PreparationContext context,
            Store store,
            DataDirectory directory,
            PrepareOptions options,
            Consumer<String> report) {
        this.context = context;
        this.store = store;
        this.directory = directory;
        this.options = options;
        this.report = report;
        SitePreparationSteps site = new SitePreparationSteps(directory, options.newBinaries());
        this.planner = new PreparationPlanner(context, store, directory, options, site);
        this.rejoin = new NodeRejoin(context, store, directory, options, planner, site, report);
    }

    /** Prepares the data directory, waiting as long as necessary. */
    End prepare() {
        String named = context.namedCluster();
        RestoreStep restoration =
                new RestoreStep(
                        options.node(), directory, options.newBinaries(), context.clock(), report);
        UpgradeStep upgrade =
                new UpgradeStep(
                        options.node(), directory, options.newBinaries(), context.clock(), report);
        while (true) {
            UpgradeStep.Turn turn;
            try {
                turn = upgrade.runNextStep(store, named == null ? context.cluster(store) : named);
            } catch (StoreUnavailable e) {
                if (new EtcdOutage(options.node(), directory, options.newBinaries())
                        .mayStart(
                                PreparationPlanner.describe(e),
                                context.clock().instant(),
                                report)) {
                    directory.requireStopped();
                    return End.START_WITHOUT_ETCD;
                }
                turn = UpgradeStep.Turn.AGAIN;
            }
            switch (turn) {
                case START -> {
                    report.accept(
                            "starts on the inactive side of the major upgrade, which replicates from the active side");
                    return End.START;
                }
                case REMOVED -> {
                    report.accept("was removed: the cluster continues on another major version");
                    return End.REMOVED;
                }
                case AGAIN -> {
                    context.sleep().accept(POLL_MILLIS);
                    continue;
                }
                case NONE -> {}
            }
            switch (runNextStep(restoration, named)) {
                case START -> {
                    return End.START;
                }
                case AGAIN -> {
                    context.sleep().accept(POLL_MILLIS);
                    continue;
                }
                case NONE -> {}
            }
            if (named != null && directory.empty()) {
                Optional<Boolean> declared = planner.isClusterDeclared(named);
                if (declared.isEmpty()) {
                    report.accept("is waiting: " + planner.etcdFailure());
                    context.sleep().accept(POLL_MILLIS);
                    continue;
                }
                if (!declared.get()) {
                    return noDatabaseYet("no such cluster is declared");
                }
            }
            Optional<PreparationPlan> plan = planner.plan();
            Optional<InterruptedPromotion> half =
                    plan.flatMap(now -> findHalfPromotion(now.known()));
            if (half.isPresent()) {
                undoHalfPromotion(half.get());
                continue;
            }
            Optional<Preparation> preparation = plan.map(PreparationPlan::preparation);
            switch (preparation.orElse(new Preparation.Wait(planner.etcdFailure()))) {
                case Preparation.StartUnchanged(String why) -> {
                    if (directory.wasInterrupted()) {
                        throw new PreparationException(directory.interruptedRunMessage());
                    }
                    if (!directory.empty()) {
                        directory.requireStopped();
                        if (!cutAtForks(plan.orElseThrow())) {
                            break;
                        }
                        report.accept("starts unchanged: " + why);
                        return End.START;
                    }
                    if (plan.filter(PreparationPlan::adopted).isEmpty()) {
                        return noDatabaseYet(why);
                    }
                    // Keep waiting: an empty database created under this node's name would be taken
                    // for the cluster's data.
                    report.accept(
                            "is waiting: "
                                    + why
                                    + ", and "
                                    + options.data()
                                    + " is empty; "
                                    + EMPTY_PRIMARY_REMEDY);
                }
                case Preparation.BecomeStandby follow -> {
                    if (rejoin.becomeStandby(follow)) {
                        return End.START;
                    }
                }
                case Preparation.Wait(String why) -> report.accept("is waiting: " + why);
            }
            context.sleep().accept(POLL_MILLIS);
        }
    }

    /**
     * Sets aside a held standby's unreplayed WAL past a fork, if any. Returns false while another
     * run holds the data directory's lock.
     */
    private boolean cutAtForks(PreparationPlan plan) {
        HeldData held = new HeldData(options.node(), directory, options.newBinaries());
        return plan.known().etcdIsBehind()
                || DivergedWal.forks(plan.known(), Epoch.NONE).isEmpty()
                || !held.mayBeHeld(plan.spec())
                || directory.withLock(
                        report,
                        () -> {
                            held.cutAtForks(plan.known(), report);
                            return true;
                        });
    }

    /** Performs this node's next step of an in-place restore, if there is one. */
    private RestoreStep.Turn runNextStep(RestoreStep restoration, @Nullable String named) {
        try {
            return restoration.runNextStep(store, named == null ? context.cluster(store) : named);
        } catch (StoreUnavailable e) {
            // The node may have reported that it is stopped, so it must not start based on earlier
            // state.
            report.accept("is waiting: " + PreparationPlanner.describe(e));
            return RestoreStep.Turn.AGAIN;
        }
    }

    private End noDatabaseYet(String why) {
        report.accept("has no data yet: " + why + "; create a database, or clone the primary");
        return End.NO_DATABASE_YET;
    }

    private Optional<InterruptedPromotion> findHalfPromotion(Preparation.EtcdState known) {
        return known.forkWhenChosen(options.node(), directory.promise())
                .map(fork -> new InterruptedPromotion(directory, fork))
                .filter(promotion -> promotion.isDetected(options.newBinaries()));
    }

    private void undoHalfPromotion(InterruptedPromotion promotion) {
        boolean done =
                directory.withLock(
                        report,
                        () -> {
                            directory.requireStopped();
                            promotion.undo();
                            report.accept(
                                    "was killed during its promotion, and has been made a standby again");
                            return true;
                        });
        if (!done) {
            context.sleep().accept(POLL_MILLIS);
        }
    }
}

package io.pgbaton.cli.node;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.UnknownEngine;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreRefuses;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.operations.rejoin.Preparation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton node prepare}. */
@Command(
        name = "prepare",
        header =
                "Prepare a data directory before PostgreSQL starts: turn an old primary into a standby.",
        description = {
            "",
            "The current primary starts unchanged. So does a standby, unless it is recorded as having diverged from the"
                    + " primary's timeline. An old primary is rewound with pg_rewind and becomes a standby. The command waits instead"
                    + " of guessing while etcd is unreachable, or while a failover that does not need this node is in progress. A node"
                    + " that was killed during its promotion is made a standby again. An empty or missing data directory gets a base"
                    + " backup of the primary. Run the command as the owner of the data directory, or as root, which switches to that"
                    + " user, for example from systemd's ExecStartPre.",
            "",
            "Exit status: 0 PostgreSQL may be started, 1 it must not be started, 3 the node has no data and there is no"
                    + " adopted cluster to clone: create a database (initdb) or a standby (pg_basebackup)."
        })
final class PrepareCommand implements Callable<Integer> {

    private static final int NO_DATABASE_YET = 3;
    private static final long POLL_MILLIS = 500;
    private static final String CURE =
            "restore its data directory, or force a failover: pgbaton failover --force";
    private static final String NO_ETCD = "etcd is unreachable";

    private final Pgbaton top;

    @Option(
            names = "--node",
            required = true,
            paramLabel = "NAME",
            description = "Prepare this node, named as in the cluster file.")
    private String node = "";

    @Option(
            names = "--data",
            required = true,
            paramLabel = "FOLDER",
            description =
                    "Use this data directory. It is renamed temporarily while it is modified.")
    private Path data = Path.of("");

    @Option(
            names = "--bin",
            paramLabel = "FOLDER",
            description =
                    "Run pg_rewind, pg_basebackup and pg_controldata from this directory (default: search the PATH).")
    private @Nullable Path bin;

    @Option(
            names = "--reclone",
            description =
                    "Delete the node's data and take a new base backup if pg_rewind cannot repair"
                            + " it (default: follow rejoin.reclone in the cluster file).")
    private boolean reclone;

    @Option(
            names = "--discard",
            description =
                    "After a site failover, do not save a copy of a data directory with commits that the new active site lacks (docs/sites.md).")
    private boolean discard;

    private @Nullable SiteTurn site;
    private String told = "";
    private String silence = NO_ETCD;
    private Rejoin.@Nullable Lost lost;
    private @Nullable ControlFile own;

    PrepareCommand(Pgbaton top) {
        this.top = top;
    }

    @Override
    public Integer call() {
        DataDirectory directory = new DataDirectory(data);
        directory.check();
        OptionalInt asOwner = DataOwner.of(directory.data()).runAgain();
        if (asOwner.isPresent()) {
            return asOwner.getAsInt();
        }
        directory.requireStopped();
        directory.removeCopyMark();
        finishFirstCopy(directory);
        if (directory.wasInterrupted()) {
            tell("is resuming an interrupted run");
        }
        try (Store store = top.store()) {
            int status = prepared(store, directory);
            if (status == 0) {
                StartTokens.issue(
                        store, () -> top.cluster(store), node, directory.data(), now(), this::tell);
            }
            return status;
        } catch (UnknownEngine e) {
            tell("is left unchanged: " + e.getMessage());
            return 0;
        }
    }

    private void finishFirstCopy(DataDirectory directory) {
        FirstCopy copy = new FirstCopy(directory.data());
        while (copy.interrupted()) {
            boolean finished =
                    directory.withLock(
                            this::tell,
                            () -> {
                                if (copy.interrupted()) {
                                    copy.finish();
                                }
                                return true;
                            });
            if (!finished) {
                top.external().sleep(POLL_MILLIS);
            }
        }
    }

    /**
     * Prepares the data directory, waiting as long as necessary, and returns the exit status. A
     * status of 0 means that PostgreSQL may be started.
     */
    private int prepared(Store store, DataDirectory directory) {
        String named = top.namedCluster();
        RestorationTurn restoration =
                new RestorationTurn(
                        node, directory, new Binaries(bin), top.external().clock(), this::tell);
        UpgradeTurn upgrade =
                new UpgradeTurn(
                        node, directory, new Binaries(bin), top.external().clock(), this::tell);
        while (true) {
            switch (turn(upgrade, store, named)) {
                case START -> {
                    tell(
                            "starts on the inactive side of the major upgrade, which replicates from the active side");
                    return 0;
                }
                case REMOVED -> {
                    tell("was removed: the cluster continues on another major version");
                    return 1;
                }
                case AGAIN -> {
                    top.external().sleep(POLL_MILLIS);
                    continue;
                }
                case NONE -> {}
            }
            switch (turn(restoration, store, named)) {
                case START -> {
                    return 0;
                }
                case AGAIN -> {
                    top.external().sleep(POLL_MILLIS);
                    continue;
                }
                case NONE -> {}
            }
            if (named != null && directory.empty()) {
                Optional<Boolean> declared = declared(store, named);
                if (declared.isEmpty()) {
                    tell("is waiting: " + silence);
                    top.external().sleep(POLL_MILLIS);
                    continue;
                }
                if (!declared.get()) {
                    return noDatabaseYet("no such cluster is declared");
                }
            }
            Optional<PreparationPlan> plan = plan(store, directory);
            Optional<HalfPromotion> half = plan.flatMap(now -> half(directory, now.known()));
            if (half.isPresent()) {
                undo(half.get(), directory);
                continue;
            }
            Optional<Preparation> preparation = plan.map(PreparationPlan::preparation);
            switch (preparation.orElse(new Preparation.Wait(silence))) {
                case Preparation.AsItIs(String why) -> {
                    if (directory.wasInterrupted()) {
                        throw new Trouble(directory.interruptedRunMessage());
                    }
                    if (!directory.empty()) {
                        directory.requireStopped();
                        if (!cutAtForks(directory, plan.orElseThrow())) {
                            break;
                        }
                        tell("starts unchanged: " + why);
                        return 0;
                    }
                    if (plan.filter(PreparationPlan::adopted).isEmpty()) {
                        return noDatabaseYet(why);
                    }
                    // Keep waiting: an empty database created under this node's name would be taken
                    // for the cluster's data.
                    tell("is waiting: " + why + ", and " + data + " is empty; " + CURE);
                }
                case Preparation.Follow follow -> {
                    if (follow(store, directory, follow)) {
                        return 0;
                    }
                }
                case Preparation.Wait(String why) -> tell("is waiting: " + why);
            }
            top.external().sleep(POLL_MILLIS);
        }
    }

    private HeldData held(DataDirectory directory) {
        return new HeldData(node, directory, new Binaries(bin));
    }

    /**
     * Sets aside a held standby's unreplayed WAL past a fork, if any. Returns false while another
     * run holds the data directory's lock.
     */
    private boolean cutAtForks(DataDirectory directory, PreparationPlan plan) {
        HeldData held = held(directory);
        return plan.known().lost()
                || LostTail.forks(plan.known(), Epoch.NONE).isEmpty()
                || !held.mayBeHeld(plan.spec())
                || directory.withLock(
                        this::tell,
                        () -> {
                            held.cutAtForks(plan.known(), this::tell);
                            return true;
                        });
    }

    /** Performs this node's next step of an in-place restore, if there is one. */
    private RestorationTurn.Turn turn(
            RestorationTurn restoration, Store store, @Nullable String named) {
        try {
            return restoration.take(store, named == null ? top.cluster(store) : named);
        } catch (StoreUnavailable e) {
            // The node may have reported that it is stopped, so it must not start based on earlier
            // state.
            tell("is waiting: " + silence(e));
            return RestorationTurn.Turn.AGAIN;
        }
    }

    /** Performs this node's next step of a major upgrade, if there is one. */
    private UpgradeTurn.Turn turn(UpgradeTurn upgrade, Store store, @Nullable String named) {
        try {
            return upgrade.take(store, named == null ? top.cluster(store) : named);
        } catch (StoreUnavailable e) {
            tell("is waiting: " + silence(e));
            return UpgradeTurn.Turn.AGAIN;
        }
    }

    /** Returns whether etcd has the cluster, or empty if etcd is unavailable. */
    private Optional<Boolean> declared(Store store, String cluster) {
        try {
            return Optional.of(!ClusterSnapshot.read(store, cluster).unknown());
        } catch (StoreUnavailable e) {
            silence = silence(e);
            return Optional.empty();
        }
    }

    private static String silence(StoreUnavailable why) {
        return why instanceof StoreRefuses ? "etcd: " + why.getMessage() : NO_ETCD;
    }

    private int noDatabaseYet(String why) {
        tell("has no data yet: " + why + "; create a database, or clone the primary");
        return NO_DATABASE_YET;
    }

    private Optional<HalfPromotion> half(DataDirectory directory, Preparation.Known known) {
        return known.chosenAt(node, directory.promise())
                .map(fork -> new HalfPromotion(directory, fork))
                .filter(promotion -> promotion.found(new Binaries(bin)));
    }

    private void undo(HalfPromotion half, DataDirectory directory) {
        boolean done =
                directory.withLock(
                        this::tell,
                        () -> {
                            directory.requireStopped();
                            half.undo();
                            tell(
                                    "was killed during its promotion, and has been made a standby again");
                            return true;
                        });
        if (!done) {
            top.external().sleep(POLL_MILLIS);
        }
    }

    private Optional<PreparationPlan> plan(Store store, DataDirectory directory) {
        try {
            return Optional.of(
                    site(directory)
                            .afterAsking(
                                    () ->
                                            PreparationPlan.at(
                                                    ClusterSnapshot.read(store, top.cluster(store)),
                                                    node,
                                                    (spec, known) ->
                                                            new Preparation.Node(
                                                                    node,
                                                                    directory.promise(),
                                                                    directory.standby(),
                                                                    mayReclone(spec)
                                                                            && (reclone
                                                                                    || !held(directory)
                                                                                            .isOnlySuspected(
                                                                                                    spec,
                                                                                                    known))),
                                                    site(directory))));
        } catch (StoreUnavailable e) {
            silence = silence(e);
            return Optional.empty();
        }
    }

    private SiteTurn site(DataDirectory directory) {
        if (site == null) {
            site = new SiteTurn(node, directory, new Binaries(bin), this::tell);
        }
        return site;
    }

    /** Reads the plan from etcd again. Returns empty if its action is no longer {@code follow}. */
    private Optional<PreparationPlan> still(
            Preparation.Follow follow, Store store, DataDirectory directory) {
        return plan(store, directory).filter(now -> now.preparation().equals(follow));
    }

    /**
     * Makes the node a standby of the primary, while holding the data directory's lock. Returns
     * false if the caller must plan again, for example because the epoch has changed or the primary
     * cannot be copied.
     */
    private boolean follow(Store store, DataDirectory directory, Preparation.Follow follow) {
        return directory.withLock(
                this::tell,
                () -> {
                    // Check again under the lock, so that work that another run has just finished
                    // is not repeated.
                    Optional<PreparationPlan> plan = still(follow, store, directory);
                    return plan.isPresent() && followAlone(store, directory, follow, plan.get());
                });
    }

    private boolean followAlone(
            Store store, DataDirectory directory, Preparation.Follow follow, PreparationPlan plan) {
        ClusterSpec spec = plan.spec();
        String primary = follow.primary();
        Epoch epoch = follow.epoch();
        if (!new Binaries(bin).lets(spec.nodeOrThrow(primary), spec)) {
            tell(noAnswer(primary));
            return false;
        }
        Optional<String> unidentified =
                CopySource.objection(plan.servers(), primary, new Binaries(bin));
        if (unidentified.isPresent()) {
            tell("is waiting: " + unidentified.get());
            return false;
        }
        if (!reclone) {
            new Identity(new Binaries(bin))
                    .check(node, directory.data(), spec.nodeOrThrow(primary), spec);
        }
        tell("is becoming a standby of " + primary + " in epoch " + epoch);
        if (directory.empty()) {
            return followEmpty(store, directory, follow, plan);
        }
        if (!plan.sealed(epoch)) {
            return followUnsealed(store, directory, follow, plan);
        }
        if (own == null && Files.exists(directory.data().resolve("global/pg_control"))) {
            Binaries binaries = new Binaries(bin);
            own =
                    binaries.readable(directory.data())
                            .map(
                                    file ->
                                            file.configured(
                                                    name ->
                                                            SeparateConfiguration.setting(
                                                                    name,
                                                                    directory.data(),
                                                                    binaries)))
                            .orElse(null);
        }
        directory.working().moveAside();
        OldPrimaryData old =
                new OldPrimaryData(
                        node,
                        directory.paths().work(),
                        directory.working().volumes(),
                        new Binaries(bin));
        SiteRecord.Left left = plan.left();
        if (lost == null) {
            // Count only once, because a rewind removes this WAL.
            lost =
                    (left == null ? old.lost(plan.known(), follow) : site(directory).lost(left))
                            .orElse(null);
            tell(
                    "is discarding the WAL that no other node has: "
                            + (lost == null ? "amount unknown" : lost));
        }
        Optional<Path> kept =
                left == null ? Optional.empty() : site(directory).keep(left, lost, discard);
        Optional<Rejoin.How> replaced = old.replace(follow, spec, mayReclone(spec));
        if (replaced.isEmpty()) {
            tell(noAnswer(primary));
            return false;
        }
        if (still(follow, store, directory).isEmpty()) {
            return false;
        }
        Rejoin.How how = replaced.get();
        List<AutoConf.Setting> settings = new ArrayList<>(settings(plan, follow));
        settings.addAll(raised(directory.paths().work()));
        directory.working().moveIntoPlace(settings);
        record(
                store,
                new Rejoin(
                        node,
                        epoch,
                        how,
                        lost,
                        now(),
                        false,
                        kept.map(Path::toString).orElse(null)));
        tell(how.label() + "; starts as a standby of " + primary);
        return true;
    }

    /**
     * Fills an empty data directory with a base backup. There is no data to lose, so this needs no
     * {@code --reclone}.
     *
     * @return false if the node has to follow another epoch by now
     */
    private boolean followEmpty(
            Store store, DataDirectory directory, Preparation.Follow follow, PreparationPlan plan) {
        ClusterSpec spec = plan.spec();
        ClusterSpec.Node source = spec.nodeOrThrow(follow.primary());
        Binaries binaries = new Binaries(bin);
        FirstCopy copy = new FirstCopy(directory.data());
        tell("has no data; taking a base backup of " + source.name());
        binaries.renewSlot(SlotNames.of(follow.epoch(), node), source, spec);
        copy.take(source, spec, binaries);
        if (still(follow, store, directory).isEmpty()) {
            copy.discard();
            return false;
        }
        copy.install(settings(plan, follow));
        record(store, new Rejoin(node, follow.epoch(), Rejoin.How.RECLONED, null, now(), false));
        tell(Rejoin.How.RECLONED.label() + "; starts as a standby of " + follow.primary());
        return true;
    }

    private List<AutoConf.Setting> raised(Path work) {
        ControlFile before = own;
        if (before == null) {
            return List.of();
        }
        List<AutoConf.Setting> raised = before.raisedFor(new Binaries(bin).control(work));
        raised.forEach(
                limit ->
                        tell(
                                "now has %s = %s, to match its primary"
                                        .formatted(limit.name(), limit.value())));
        return raised;
    }

    private static String noAnswer(String primary) {
        return "is waiting: "
                + primary
                + " is unreachable, or rejects the replication role (see its server log)";
    }

    /**
     * Clones a candidate whose epoch is not sealed yet into a separate directory, and keeps the
     * node's old data. If the candidate fails next, that data may be the last copy of acknowledged
     * commits.
     *
     * @return false if the node has to follow another epoch by now, or may not be re-cloned
     */
    private boolean followUnsealed(
            Store store, DataDirectory directory, Preparation.Follow follow, PreparationPlan plan) {
        ClusterSpec spec = plan.spec();
        if (!mayReclone(spec)) {
            String needed =
                    " needs this node as a standby before it can accept writes; run the command with --reclone to clone it";
            tell("is waiting: " + follow.primary() + needed);
            return false;
        }
        Binaries binaries = new Binaries(bin);
        ClusterSpec.Node source = spec.nodeOrThrow(follow.primary());
        if (!binaries.baseBackup(
                directory.replacement().clearStagingDirectory(), Volumes.NONE, source, spec)) {
            String untouched = " failed, and this node's data is unchanged; run the command again";
            throw new Trouble("the base backup of " + source.name() + untouched);
        }
        Optional<PreparationPlan> current = still(follow, store, directory);
        if (current.isEmpty()) {
            return false;
        }
        directory.replacement().replaceWithStagedCopy();
        OldPrimaryData old =
                new OldPrimaryData(node, directory.paths().previousData(), Volumes.NONE, binaries);
        lost = old.lost(current.get().known(), follow).orElse(null);
        directory.working().moveIntoPlace(settings(plan, follow));
        record(store, new Rejoin(node, follow.epoch(), Rejoin.How.RECLONED, lost, now(), false));
        tell(Rejoin.How.RECLONED.label() + "; starts as a standby of " + follow.primary());
        tell(
                "keeps its previous data in "
                        + directory.paths().previousData()
                        + " until you delete it");
        return true;
    }

    private List<AutoConf.Setting> settings(PreparationPlan plan, Preparation.Follow follow) {
        return List.of(
                new AutoConf.Setting(
                        "primary_conninfo",
                        Conninfo.of(plan.spec(), node, follow.primary(), plan.routes())),
                new AutoConf.Setting("primary_slot_name", SlotNames.of(follow.epoch(), node)),
                new AutoConf.Setting("synchronous_standby_names", StandbyNames.NONE.value()),
                new AutoConf.Setting("default_transaction_read_only", "off"));
    }

    /**
     * Records the rejoin in etcd, for the decider's event and for {@code pgbaton history}. The node
     * starts even if this fails.
     */
    private void record(Store store, Rejoin rejoin) {
        try {
            Key<Rejoin> key = Key.rejoin(top.cluster(store), rejoin.epoch(), node);
            ConfirmedWrite.put(store, key, store.get(key), rejoin);
        } catch (StoreUnavailable e) {
            tell("could not record in etcd that it was " + rejoin.how().label());
        }
    }

    private Instant now() {
        return top.external().clock().instant();
    }

    private boolean mayReclone(ClusterSpec spec) {
        return reclone || spec.rejoin().reclone() == ClusterSpec.Reclone.AUTOMATIC;
    }

    private void tell(String what) {
        if (!what.equals(told)) {
            told = what;
            top.err().println("pgbaton: " + node + " " + what);
            top.err().flush();
        }
    }
}

package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Requests a major version upgrade of a cluster, and each of its steps
 * (docs/operate/major-upgrade.md).
 */
public final class UpgradeRequests {

    private static final long POLL_MILLIS = 200;

    private final RequestClient requests;

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public UpgradeRequests(Store store, String cluster, InstantSource clock) {
        this.requests = new RequestClient(store, cluster, clock);
    }

    /**
     * Starts an upgrade by requesting the creation of the new side, that is, the servers of the new
     * version.
     *
     * @param spec the current spec
     * @param primary the current sealed primary
     * @param other the text of the new side's cluster file
     * @throws RequestFailedException if an upgrade is already in progress, or the new side's file
     *     is unsuitable
     */
    public MajorUpgrade start(
            Requester requester,
            ClusterSpec spec,
            String primary,
            String other,
            ClusterSpec next,
            int from,
            int to) {
        requireSeparateServers(spec, next);
        requireSeparateBackupPath(spec.backup(), next.backup());
        MajorUpgrade request =
                MajorUpgrade.request(
                        requester.id(),
                        requester.author(),
                        requests.now(),
                        from,
                        to,
                        other,
                        chooseNewPrimary(spec, primary, next),
                        primary);
        requests.submit(
                requests.record(OperationType.UPGRADE_START, requester, "from", from, "to", to),
                requester,
                Key.majorUpgrade(requests.cluster()),
                request,
                known -> !known.hasEnded(),
                _ ->
                        "check it with pgbaton status, or end it with pgbaton major-upgrade cancel or finish");
        return request;
    }

    /**
     * Checks that operations on the new servers cannot affect the active ones through a shared
     * name, address or restart command.
     */
    private static void requireSeparateServers(ClusterSpec spec, ClusterSpec next) {
        if (!next.name().equals(spec.name())) {
            throw new RequestFailedException(
                    "the new side's cluster file declares %s, but must declare %s, with different nodes"
                            .formatted(next.name(), spec.name()));
        }
        for (ClusterSpec.Node node : next.nodes()) {
            if (spec.node(node.name()).isPresent()
                    || spec.nodes().stream()
                            .anyMatch(present ->
                                    present.host().equals(node.host())
                                            && present.port() == node.port())) {
                throw new RequestFailedException(
                        "%s (%s:%d) is already in use; the new side's nodes need their own names and addresses"
                                .formatted(node.name(), node.host(), node.port()));
            }
        }
        ClusterSpec.Command restart = next.restart();
        if (restart != null
                && restart.equals(spec.restart())
                && restart.command().stream().noneMatch(word -> word.contains("{node}"))
                && next.nodes().stream()
                        .anyMatch(node ->
                                spec.nodes().stream()
                                        .anyMatch(old -> old.host().equals(node.host())))) {
            throw new RequestFailedException(
                    "restart.command would also restart the active servers; include the version in it, as in postgresql@17-main, or {node}");
        }
    }

    /**
     * Checks that each side has its own backup location, because one side's WAL would overwrite the
     * other's.
     */
    private static void requireSeparateBackupPath(@Nullable Backup present, @Nullable Backup next) {
        if (present != null
                && next != null
                && present.repository().equals(next.repository())
                && present.stanza().equals(next.stanza())) {
            throw new RequestFailedException(
                    "the new side needs its own backup location: change spec.backup.%s in its cluster file"
                            .formatted(
                                    next.engine() == Backup.Engine.WAL_G
                                            ? "repository"
                                            : "stanza"));
        }
    }

    /**
     * Chooses the new side's primary on a different host than the current primary, so that it adds
     * no load there.
     */
    private static String chooseNewPrimary(ClusterSpec spec, String primary, ClusterSpec next) {
        String busy = spec.nodeOrThrow(primary).host();
        return next.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .filter(node -> !node.host().equals(busy))
                .findFirst()
                .map(ClusterSpec.Node::name)
                .orElseThrow(() ->
                        new RequestFailedException(
                                "the new side needs a promotable node on a different host than the current primary "
                                        + primary));
    }

    /** Returns the latest upgrade, or empty if there has been none. */
    public Optional<MajorUpgrade> newest() {
        return requests.store().get(Key.majorUpgrade(requests.cluster())).map(Versioned::value);
    }

    /**
     * Requests a switchover or switchback between the two sides.
     *
     * @param back whether the old side is to become active again
     * @param agreed the names of the differences between the sides that the operator accepts
     * @throws RequestFailedException if the upgrade is not in a state that allows the switch
     */
    public MajorUpgrade switchSides(Requester requester, boolean back, List<String> agreed) {
        return change(
                requests.record(
                        back ? OperationType.UPGRADE_SWITCHBACK : OperationType.UPGRADE_SWITCHOVER,
                        requester,
                        "agree",
                        agreed),
                requester,
                upgrade -> {
                    if (upgrade.moved() != back) {
                        throw new RequestFailedException(
                                "%s is already running on PostgreSQL %d"
                                        .formatted(
                                                requests.cluster(),
                                                back ? upgrade.from() : upgrade.to()));
                    }
                    if (back && !MajorUpgrade.allowsSwitchback(upgrade.from())) {
                        throw oneWay(upgrade);
                    }
                    if (upgrade.state() != State.FOLLOWING) {
                        throw new RequestFailedException(
                                "the inactive side cannot take over yet; see: pgbaton major-upgrade status");
                    }
                    return upgrade.withSwitchRequested(requester.author(), agreed);
                });
    }

    /**
     * Requests the removal of the inactive side.
     *
     * @param moved true if the new side must be active (finish), false if the old side must be
     *     (cancel)
     */
    public MajorUpgrade removeInactiveSide(Requester requester, boolean moved) {
        return change(
                requests.record(
                        moved ? OperationType.UPGRADE_FINISH : OperationType.UPGRADE_CANCEL,
                        requester),
                requester,
                upgrade -> {
                    if (upgrade.moved()
                            && !moved
                            && !MajorUpgrade.allowsSwitchback(upgrade.from())) {
                        throw oneWay(upgrade);
                    }
                    if (upgrade.moved() != moved) {
                        throw new RequestFailedException(
                                moved
                                        ? "PostgreSQL %d is still active; to abandon the upgrade, run: pgbaton major-upgrade cancel"
                                                .formatted(upgrade.from())
                                        : "PostgreSQL %d is already active; complete the upgrade with: pgbaton major-upgrade finish, or roll back first with: pgbaton major-upgrade switchback"
                                                .formatted(upgrade.to()));
                    }
                    return upgrade.withState(State.REMOVING, null);
                });
    }

    private MajorUpgrade change(
            OperationRecord step, Requester requester, UnaryOperator<MajorUpgrade> change) {
        Key<MajorUpgrade> key = Key.majorUpgrade(requests.cluster());
        // Retry on a conflict: the decider keeps writing its progress to the same key.
        while (requests.log().find(requester.id()).isEmpty()) {
            Optional<Versioned<MajorUpgrade>> found = requests.store().get(key);
            MajorUpgrade changed =
                    found.map(Versioned::value)
                            .filter(upgrade -> !upgrade.hasEnded())
                            .map(change)
                            .orElseThrow(this::none);
            if (requests.log().submit(step, requester, key, found, changed).isPresent()) {
                return changed;
            }
        }
        return newest().orElseThrow(this::none);
    }

    private static RequestFailedException oneWay(MajorUpgrade upgrade) {
        return new RequestFailedException(
                MajorUpgrade.describeRollback(upgrade.from())
                        + "; complete it with: pgbaton major-upgrade finish");
    }

    private RequestFailedException none() {
        return new RequestFailedException(
                "no major upgrade of "
                        + requests.cluster()
                        + " is in progress; start one with: pgbaton major-upgrade start --to VERSION");
    }

    /** Returns the progress that each node has reported for the upgrade, by node name. */
    public Map<String, UpgradeProgress> nodes(MajorUpgrade upgrade) {
        Store store = requests.store();
        return store.list(Key.upgradedPrefix(requests.cluster())).entries().stream()
                .map(entry -> store.read(entry, UpgradeProgress.class).value())
                .filter(progress -> progress.order().equals(upgrade.id()))
                .collect(Collectors.toMap(UpgradeProgress::node, Function.identity()));
    }

    /**
     * Waits without a time limit until the upgrade reaches one of the given states, and returns it.
     *
     * @param progress called at each poll until then
     */
    public MajorUpgrade await(
            MajorUpgrade asked,
            Set<State> states,
            Consumer<MajorUpgrade> progress,
            LongConsumer sleep) {
        while (true) {
            Optional<MajorUpgrade> now = poll();
            if (now.isPresent()) {
                MajorUpgrade upgrade = now.get();
                if (!upgrade.id().equals(asked.id())) {
                    throw new RequestFailedException(
                            "the request was replaced by another major upgrade");
                }
                if (states.contains(upgrade.state())) {
                    return upgrade;
                }
                progress.accept(upgrade);
            }
            sleep.accept(POLL_MILLIS);
        }
    }

    /** Returns empty during an outage of etcd, which may be over at the next poll. */
    private Optional<MajorUpgrade> poll() {
        try {
            return newest();
        } catch (StoreUnavailable e) {
            return Optional.empty();
        }
    }
}

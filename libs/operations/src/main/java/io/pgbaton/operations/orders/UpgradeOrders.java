package io.pgbaton.operations.orders;

import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.MajorUpgrade.State;
import io.pgbaton.cluster.domain.UpgradedNode;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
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

/** Requests a major version upgrade of a cluster, and each of its steps (docs/major-upgrade.md). */
public final class UpgradeOrders {

    private static final long LOOK_MILLIS = 200;

    private final OrderClient<MajorUpgrade> orders;

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public UpgradeOrders(Store store, String cluster, InstantSource clock) {
        this.orders =
                new OrderClient<>(
                        store,
                        cluster,
                        clock,
                        Key.majorUpgrade(cluster),
                        "major upgrade",
                        "or end it with pgbaton major-upgrade cancel or finish",
                        known -> !known.over(),
                        ChronoUnit.FOREVER.getDuration());
    }

    /**
     * Starts an upgrade by requesting the creation of the new side, that is, the servers of the new
     * version.
     *
     * @param spec the current spec
     * @param primary the current sealed primary
     * @param other the text of the new side's cluster file
     * @throws OrderTrouble if an upgrade is already in progress, or the new side's file is
     *     unsuitable
     */
    public MajorUpgrade start(
            String author,
            ClusterSpec spec,
            String primary,
            String other,
            ClusterSpec next,
            int from,
            int to) {
        requireOwnServers(spec, next);
        requireOwnPlace(spec.backup(), next.backup());
        return orders.ask(
                MajorUpgrade.begun(
                        OrderClient.id(),
                        author,
                        orders.now(),
                        from,
                        to,
                        other,
                        first(spec, primary, next),
                        primary));
    }

    /**
     * Checks that operations on the new servers cannot affect the active ones through a shared
     * name, address or restart command.
     */
    private static void requireOwnServers(ClusterSpec spec, ClusterSpec next) {
        if (!next.name().equals(spec.name())) {
            throw new OrderTrouble(
                    "the new side's cluster file declares %s, but must declare %s, with different nodes"
                            .formatted(next.name(), spec.name()));
        }
        for (ClusterSpec.Node node : next.nodes()) {
            if (spec.node(node.name()).isPresent()
                    || spec.nodes().stream()
                            .anyMatch(
                                    present ->
                                            present.host().equals(node.host())
                                                    && present.port() == node.port())) {
                throw new OrderTrouble(
                        "%s (%s:%d) is already in use; the new side's nodes need their own names and addresses"
                                .formatted(node.name(), node.host(), node.port()));
            }
        }
        ClusterSpec.Command restart = next.restart();
        if (restart != null
                && restart.equals(spec.restart())
                && restart.command().stream().noneMatch(word -> word.contains("{node}"))
                && next.nodes().stream()
                        .anyMatch(
                                node ->
                                        spec.nodes().stream()
                                                .anyMatch(old -> old.host().equals(node.host())))) {
            throw new OrderTrouble(
                    "restart.command would also restart the active servers; include the version in it, as in postgresql@17-main, or {node}");
        }
    }

    /**
     * Checks that each side has its own backup location, because one side's WAL would overwrite the
     * other's.
     */
    private static void requireOwnPlace(@Nullable Backup present, @Nullable Backup next) {
        if (present != null
                && next != null
                && present.repository().equals(next.repository())
                && present.stanza().equals(next.stanza())) {
            throw new OrderTrouble(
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
    private static String first(ClusterSpec spec, String primary, ClusterSpec next) {
        String busy = spec.nodeOrThrow(primary).host();
        return next.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .filter(node -> !node.host().equals(busy))
                .findFirst()
                .map(ClusterSpec.Node::name)
                .orElseThrow(
                        () ->
                                new OrderTrouble(
                                        "the new side needs a promotable node on a different host than the current primary "
                                                + primary));
    }

    /** Returns the latest upgrade, or empty if there has been none. */
    public Optional<MajorUpgrade> newest() {
        return orders.store().get(Key.majorUpgrade(orders.cluster())).map(Versioned::value);
    }

    /**
     * Requests a switchover or switchback between the two sides.
     *
     * @param back whether the old side is to become active again
     * @param agreed the names of the differences between the sides that the operator accepts
     * @throws OrderTrouble if the upgrade is not in a state that allows the switch
     */
    public MajorUpgrade exchange(String author, boolean back, List<String> agreed) {
        return change(
                order -> {
                    if (order.moved() != back) {
                        throw new OrderTrouble(
                                "%s is already running on PostgreSQL %d"
                                        .formatted(
                                                orders.cluster(),
                                                back ? order.from() : order.to()));
                    }
                    if (order.state() != State.FOLLOWING) {
                        throw new OrderTrouble(
                                "the inactive side cannot take over yet; see: pgbaton major-upgrade status");
                    }
                    return order.ordered(author, agreed);
                });
    }

    /**
     * Requests the removal of the inactive side.
     *
     * @param moved true if the new side must be active (finish), false if the old side must be
     *     (cancel)
     */
    public MajorUpgrade remove(boolean moved) {
        return change(
                order -> {
                    if (order.moved() != moved) {
                        throw new OrderTrouble(
                                moved
                                        ? "PostgreSQL %d is still active; to abandon the upgrade, run: pgbaton major-upgrade cancel"
                                                .formatted(order.from())
                                        : "PostgreSQL %d is already active; complete the upgrade with: pgbaton major-upgrade finish, or roll back first with: pgbaton major-upgrade switchback"
                                                .formatted(order.to()));
                    }
                    return order.in(State.REMOVING, null);
                });
    }

    private MajorUpgrade change(UnaryOperator<MajorUpgrade> change) {
        return orders.change(
                found ->
                        Optional.of(
                                found.filter(order -> !order.over())
                                        .map(change)
                                        .orElseThrow(this::none)));
    }

    private OrderTrouble none() {
        return new OrderTrouble(
                "no major upgrade of "
                        + orders.cluster()
                        + " is in progress; start one with: pgbaton major-upgrade start --to VERSION");
    }

    /** Returns the progress that each node has reported for the upgrade, by node name. */
    public Map<String, UpgradedNode> nodes(MajorUpgrade order) {
        Store store = orders.store();
        return store.list(Key.upgradedPrefix(orders.cluster())).entries().stream()
                .map(entry -> store.read(entry, UpgradedNode.class).value())
                .filter(its -> its.order().equals(order.id()))
                .collect(Collectors.toMap(UpgradedNode::node, Function.identity()));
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
            Optional<MajorUpgrade> now =
                    OrderClient.look(orders.store(), Key.majorUpgrade(orders.cluster()))
                            .map(Versioned::value);
            if (now.isPresent()) {
                MajorUpgrade order = now.get();
                if (!order.id().equals(asked.id())) {
                    throw new OrderTrouble("the request was replaced by another major upgrade");
                }
                if (states.contains(order.state())) {
                    return order;
                }
                progress.accept(order);
            }
            sleep.accept(LOOK_MILLIS);
        }
    }
}

package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.FailoverRequest;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.cluster.domain.Restoration;
import io.pgbaton.cluster.domain.RestoredNode;
import io.pgbaton.cluster.domain.RoleSecrets;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.domain.UpgradedNode;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Consent;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PutBack;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What people ask of the decider, by hand or by policy, and what it answers: hold, switchover,
 * failover, rolling restart. Each answer is one fenced transaction (I1). Used by one thread.
 *
 * @see JournalBook#requests()
 */
public final class Requests {

    private final String cluster;
    private final FencedKeys keys;

    Requests(String cluster, FencedKeys keys) {
        this.cluster = cluster;
        this.keys = keys;
    }

    /** Why no new recovery begins, and until when. */
    public Optional<Hold> hold() {
        return keys.value(Key.hold(cluster));
    }

    public Optional<Hold> holdInForce(Instant now) {
        return hold().filter(known -> known.inForce(now));
    }

    /** The newest switchover that somebody asked for, with what became of it. */
    public Optional<SwitchoverRequest> switchover() {
        return keys.value(Key.switchover(cluster));
    }

    /** The newest failover that somebody ordered by hand, with what became of it. */
    public Optional<FailoverRequest> failover() {
        return keys.value(Key.failover(cluster));
    }

    /** The newest rolling restart that somebody asked for, with how far it is. */
    public Optional<RestartRequest> restart() {
        return keys.value(Key.restart(cluster));
    }

    /** The newest order that the cluster goes back in time, with what became of it. */
    public Optional<Restoration> restoration() {
        return keys.value(Key.restoration(cluster));
    }

    /** What the nodes have told of such an order, by their names. */
    public Map<String, RestoredNode> restored(Restoration order) {
        return keys.values(Key.restoredPrefix(cluster), RestoredNode.class).stream()
                .filter(its -> its.order().equals(order.id()))
                .collect(Collectors.toMap(RestoredNode::node, Function.identity()));
    }

    /** The present passwords of pgbaton's roles, as long as such an order runs. */
    public Optional<RoleSecrets> roleSecrets() {
        return keys.value(Key.roleSecrets(cluster));
    }

    /** Writes them down, or (null) forgets them. */
    public void roleSecrets(@Nullable RoleSecrets secrets) {
        keys.put(Key.roleSecrets(cluster), secrets, 0);
    }

    /** The newest order that the cluster gets another major version, with what became of it. */
    public Optional<MajorUpgrade> majorUpgrade() {
        return keys.value(Key.majorUpgrade(cluster));
    }

    /** What the nodes have told of such an order, by their names. */
    public Map<String, UpgradedNode> upgraded(MajorUpgrade order) {
        return keys.values(Key.upgradedPrefix(cluster), UpgradedNode.class).stream()
                .filter(its -> its.order().equals(order.id()))
                .collect(Collectors.toMap(UpgradedNode::node, Function.identity()));
    }

    /** Writes down how far a major upgrade is. */
    public void answer(MajorUpgrade order) {
        keys.commit(keys.change(Key.majorUpgrade(cluster), order));
    }

    /** A person's consent to continue from the nodes' own records. */
    public Optional<Consent> consent() {
        return keys.value(Key.consent(cluster));
    }

    /** That these keys were put back from a file, and are not to be trusted yet. */
    public Optional<PutBack> putBack() {
        return keys.value(Key.putBack(cluster));
    }

    /** Whether what people may change is here as that view has it. */
    public boolean knows(ClusterView view) {
        return keys.knows(Key.hold(cluster), view.hold())
                && keys.knows(Key.switchover(cluster), view.switchover())
                && keys.knows(Key.failover(cluster), view.failover())
                && keys.knows(Key.restart(cluster), view.restart())
                && keys.knows(Key.restoration(cluster), view.restoration())
                && keys.knows(Key.majorUpgrade(cluster), view.majorUpgrade())
                && keys.knows(Key.siteTake(cluster), view.siteTake());
    }

    /** Holds the cluster, or (null) lets it go. */
    public void hold(@Nullable Hold hold) {
        keys.put(Key.hold(cluster), hold, 0);
    }

    /**
     * Asks for a switchover by policy.
     *
     * @param counted of the fleet's ledger: nothing is asked for unless it holds
     */
    public void ask(SwitchoverRequest request, Change<?> counted) {
        keys.commit(keys.change(Key.switchover(cluster), request), counted);
    }

    /** Answers a switchover that was asked for. */
    public void answer(SwitchoverRequest request) {
        keys.commit(keys.change(Key.switchover(cluster), request));
    }

    /** Answers a failover that was ordered. */
    public void answer(FailoverRequest order) {
        keys.commit(keys.change(Key.failover(cluster), order));
    }

    /** Writes down how far a rolling restart is. */
    public void answer(RestartRequest request) {
        keys.commit(keys.change(Key.restart(cluster), request));
    }

    /** Writes down what a restoration waits for, or how it ended. */
    public void answer(Restoration order) {
        keys.commit(keys.change(Key.restoration(cluster), order));
    }
}

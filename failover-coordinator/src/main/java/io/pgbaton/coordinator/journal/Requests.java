package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.domain.restore.RestoreResult;
import io.pgbaton.cluster.domain.restore.RoleSecrets;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Consent;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.RestoredKeysFlag;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests that operators or policies make to the decider (hold, switchover, failover,
 * rolling restart and others), and writes their results. Each write is one fenced transaction (I1).
 * Not thread-safe.
 *
 * @see JournalStore#requests()
 */
public final class Requests {

    private final String cluster;
    private final FencedKeys keys;

    Requests(String cluster, FencedKeys keys) {
        this.cluster = cluster;
        this.keys = keys;
    }

    /** Returns the stored hold, which says why and until when no new recovery may begin. */
    public Optional<Hold> hold() {
        return keys.value(Key.hold(cluster));
    }

    public Optional<Hold> holdInForce(Instant now) {
        return hold().filter(known -> known.isActiveAt(now));
    }

    /** Returns the latest switchover request, with its result. */
    public Optional<SwitchoverRequest> switchover() {
        return keys.value(Key.switchover(cluster));
    }

    /** Returns the latest request for a forced failover, with its result. */
    public Optional<ForcedFailoverRequest> failover() {
        return keys.value(Key.failover(cluster));
    }

    /** Returns the latest request for a rolling restart, with its progress. */
    public Optional<RestartRequest> restart() {
        return keys.value(Key.restart(cluster));
    }

    /** Returns the latest request for an in-place restore (PITR), with its result. */
    public Optional<Restoration> restoration() {
        return keys.value(Key.restoration(cluster));
    }

    /** Returns the progress that each node has reported for an in-place restore, by node name. */
    public Map<String, RestoreProgress> restoreProgress(Restoration restoration) {
        return keys.values(Key.restoredPrefix(cluster), RestoreProgress.class).stream()
                .filter(progress -> progress.order().equals(restoration.id()))
                .collect(Collectors.toMap(RestoreProgress::node, Function.identity()));
    }

    /** Returns what the source node of an in-place restore has reported as restored. */
    public Optional<RestoreResult> restoreResult(Restoration restoration) {
        return Optional.ofNullable(restoreProgress(restoration).get(restoration.source()))
                .map(RestoreProgress::result);
    }

    /**
     * Returns the current password hashes of pgbaton's roles, which are stored only during an
     * in-place restore.
     */
    public Optional<RoleSecrets> roleSecrets() {
        return keys.value(Key.roleSecrets(cluster));
    }

    /** Stores the password hashes of pgbaton's roles, or deletes them if the argument is null. */
    public void roleSecrets(@Nullable RoleSecrets secrets) {
        keys.put(Key.roleSecrets(cluster), secrets, 0);
    }

    /** Returns the latest request for a major upgrade, with its result. */
    public Optional<MajorUpgrade> majorUpgrade() {
        return keys.value(Key.majorUpgrade(cluster));
    }

    /** Returns the progress that each node has reported for a major upgrade, by node name. */
    public Map<String, UpgradeProgress> upgradeProgress(MajorUpgrade upgrade) {
        return keys.values(Key.upgradedPrefix(cluster), UpgradeProgress.class).stream()
                .filter(progress -> progress.order().equals(upgrade.id()))
                .collect(Collectors.toMap(UpgradeProgress::node, Function.identity()));
    }

    /** Stores the progress of a major upgrade. */
    public void storeResult(MajorUpgrade upgrade) {
        keys.commit(keys.change(Key.majorUpgrade(cluster), upgrade));
    }

    /**
     * Returns an operator's consent to continue from the nodes' own records after etcd has lost
     * data.
     */
    public Optional<Consent> consent() {
        return keys.value(Key.consent(cluster));
    }

    /**
     * Returns the flag that the cluster's keys are from an older copy and cannot be trusted yet.
     */
    public Optional<RestoredKeysFlag> staleCopyFlag() {
        return keys.value(Key.putBack(cluster));
    }

    /**
     * Returns whether the cached hold and requests are at least as new as those in the given view.
     */
    public boolean isUpToDateWith(ClusterView view) {
        return keys.isAtLeastAsNew(Key.hold(cluster), view.hold())
                && keys.isAtLeastAsNew(Key.switchover(cluster), view.switchover())
                && keys.isAtLeastAsNew(Key.failover(cluster), view.failover())
                && keys.isAtLeastAsNew(Key.restart(cluster), view.restart())
                && keys.isAtLeastAsNew(Key.restoration(cluster), view.restoration())
                && keys.isAtLeastAsNew(Key.majorUpgrade(cluster), view.majorUpgrade())
                && keys.isAtLeastAsNew(Key.siteTake(cluster), view.siteTake());
    }

    /** Puts the cluster on hold, or releases it if the argument is null. */
    public void hold(@Nullable Hold hold) {
        keys.put(Key.hold(cluster), hold, 0);
    }

    /**
     * Requests a switchover on behalf of a policy in the cluster file.
     *
     * @param counted the change that counts the switchover in the fleet budget; the request is
     *     written only together with it
     */
    public void requestSwitchover(SwitchoverRequest request, Change<?> counted) {
        keys.commit(keys.change(Key.switchover(cluster), request), counted);
    }

    /** Stores the status or result of a switchover request. */
    public void storeResult(SwitchoverRequest request) {
        keys.commit(keys.change(Key.switchover(cluster), request));
    }

    /** Stores the status or result of a forced failover request. */
    public void storeResult(ForcedFailoverRequest request) {
        keys.commit(keys.change(Key.failover(cluster), request));
    }

    /** Stores the progress of a rolling restart. */
    public void storeResult(RestartRequest request) {
        keys.commit(keys.change(Key.restart(cluster), request));
    }

    /** Stores what an in-place restore is waiting for, or its result. */
    public void storeResult(Restoration restoration) {
        keys.commit(keys.change(Key.restoration(cluster), restoration));
    }
}

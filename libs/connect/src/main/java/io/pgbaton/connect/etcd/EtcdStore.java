package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreMember;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Store} on etcd 3.5 or later, using its v3 gRPC protocol.
 *
 * <ol>
 *   <li>Each call to a member has a deadline of 150 ms plus twice the measured latency. A frozen
 *       member causes that delay only once, because the other members are tried first afterwards.
 *   <li>Reads are linearizable and hedged: if there is no response after 40 ms plus the latency,
 *       the read is also sent to the next member.
 *   <li>A transaction is sent to one member, and to the next only if it certainly was not applied.
 *       Otherwise {@link StoreUnavailable} is thrown, and the caller must read the keys to learn
 *       the outcome.
 *   <li>A watch runs on the nearest members, two of three, and on all members once one of its
 *       streams has ended. Each change is delivered once, in revision order.
 * </ol>
 */
public final class EtcdStore implements Store {

    private final EtcdMembers members;
    private final EtcdHealth health;
    private final EtcdLeader leader;
    private final EtcdMemberStatus conditions;

    private EtcdStore(EtcdMembers members, EtcdAccess access, EtcdTimings timings) {
        this.members = members;
        this.health = new EtcdHealth(members, timings);
        this.leader = new EtcdLeader(members);
        this.conditions = new EtcdMemberStatus(members, access.tls(), timings);
    }

    /**
     * Opens channels to all etcd members and returns immediately, whether or not they respond.
     *
     * @param endpoints the client URL of every member, such as {@code http://host:2379}
     * @throws IllegalArgumentException if an endpoint is invalid or the list is empty
     */
    public static EtcdStore connect(List<String> endpoints) {
        return connect(endpoints, EtcdAccess.OPEN);
    }

    /**
     * Connects as {@link #connect(List)} does, to etcd members that require certificates or a
     * login.
     *
     * @throws io.pgbaton.cluster.tls.UnusablePem if a certificate file cannot be used
     */
    public static EtcdStore connect(List<String> endpoints, EtcdAccess access) {
        return connect(endpoints, access, EtcdTimings.defaults());
    }

    /** Connects as {@link #connect(List, EtcdAccess)} does, with custom timeouts. */
    public static EtcdStore connect(
            List<String> endpoints, EtcdAccess access, EtcdTimings timings) {
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no etcd endpoint is configured");
        }
        List<EtcdMember> members =
                endpoints.stream()
                        .map(Endpoint::parse)
                        .distinct()
                        .map(endpoint -> new EtcdMember(endpoint, access, timings))
                        .toList();
        EtcdStore store = new EtcdStore(new EtcdMembers(members, timings), access, timings);
        store.health.start();
        return store;
    }

    @Override
    public <T> Optional<Versioned<T>> get(Key<T> key) {
        RangeResponse answer = read("get " + key.path(), EtcdRequests.get(key.path()));
        return answer.getKvsList().stream()
                .findFirst()
                .map(EtcdRequests::entry)
                .map(entry -> read(entry, key.type()));
    }

    @Override
    public Snapshot list(String prefix) {
        RangeResponse answer = read("list " + prefix, EtcdRequests.list(prefix));
        List<KeyValue> found = answer.getKvsList();
        return new Snapshot(
                answer.getHeader().getRevision(), found.stream().map(EtcdRequests::entry).toList());
    }

    @Override
    public OptionalLong commit(@Nullable LeaderGuard leaderGuard, List<Change<?>> changes) {
        if (changes.isEmpty()) {
            throw new IllegalArgumentException(
                    "an etcd transaction must contain at least one change");
        }
        String what = "commit " + changes.getFirst().key().path();
        TxnRequest request = EtcdRequests.commit(leaderGuard, changes);
        try {
            TxnResponse answer =
                    members.callAtMostOnce(
                            what, member -> member.call(KVGrpc.getTxnMethod(), request));
            health.recordQuorum();
            return answer.getSucceeded()
                    ? OptionalLong.of(answer.getHeader().getRevision())
                    : OptionalLong.empty();
        } catch (CallFailed e) {
            if (e.leaseNotFound()) {
                return OptionalLong.empty();
            }
            throw CallFailed.toStoreException(what + ": rejected by etcd", e);
        }
    }

    @Override
    public AutoCloseable watch(
            String prefix,
            long fromRevision,
            Consumer<List<KeyChange>> onChange,
            Runnable onReset) {
        EtcdWatch watch = new EtcdWatch(members, prefix, fromRevision, onChange, onReset);
        watch.start();
        return watch;
    }

    @Override
    public Lease lease(Duration ttl) {
        return EtcdLease.grant(members, ttl, members.budget(), health::recordQuorum);
    }

    @Override
    public StoreHealth health() {
        return health.now();
    }

    @Override
    public List<StoreMember> members() {
        return conditions.fetchStatuses();
    }

    @Override
    public <T> Versioned<T> read(RawEntry entry, Class<T> type) {
        return new Versioned<>(
                Json.read(entry.json(), type), entry.createRevision(), entry.modRevision());
    }

    /**
     * Moves etcd's leadership to a member on another host, if the leader is on the given host. When
     * etcd runs on the database hosts, this prevents a failure of the primary's host from also
     * causing an etcd leader election. Best effort.
     *
     * @param host the primary's host, as named in the members' client URLs or in the configured
     *     endpoints
     * @return whether the leader is now on another host
     */
    public boolean moveLeaderAwayFrom(String host) {
        return leader.moveAwayFrom(host);
    }

    /**
     * Returns the host of the current etcd leader's endpoint, or empty if none of the responding
     * members is the leader.
     */
    public Optional<String> leaderHost() {
        return leader.host();
    }

    /** Returns the interface to etcd's users and roles. */
    public EtcdAccounts accounts() {
        return new EtcdAccounts(members);
    }

    @Override
    public void close() {
        health.close();
        conditions.close();
        members.close();
    }

    private RangeResponse read(String what, RangeRequest request) {
        try {
            RangeResponse answer =
                    members.callHedged(
                            what,
                            members.budget(),
                            member -> member.call(KVGrpc.getRangeMethod(), request));
            health.recordQuorum();
            return answer;
        } catch (CallFailed e) {
            throw CallFailed.toStoreException(what + ": rejected by etcd", e);
        }
    }
}

package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.StoreUnavailable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jboss.logging.Logger;

/**
 * An etcd lease that is renewed six times per TTL, or three times if the TTL is long. The lease
 * expires by the holder's own monotonic clock, {@code ttl} after the last acknowledged renewal was
 * sent. An expired lease never becomes valid again.
 */
final class EtcdLease implements Lease {

    private static final Logger LOG = Logger.getLogger(EtcdLease.class);
    private static final Duration REVOKE_BUDGET = Duration.ofMillis(300);
    private static final int RENEWALS_PER_TTL = 6;

    /**
     * The TTL from which a lease is renewed less often, because enough time remains to retry a
     * failed renewal.
     */
    private static final Duration LONG_TTL = Duration.ofSeconds(5);

    private static final int RENEWALS_PER_LONG_TTL = 3;

    private enum State {
        HELD,
        LOST,
        CLOSED
    }

    private final EtcdMembers members;
    private final Runnable onRenewed;
    private final long id;
    private final Duration ttl;
    private final List<Runnable> actions = new ArrayList<>();
    private final Thread renewer;
    private State state = State.HELD;
    private long endsAt;

    private EtcdLease(EtcdMembers members, Runnable onRenewed, long id, Duration ttl, long sentAt) {
        this.onRenewed = onRenewed;
        this.members = members;
        this.id = id;
        this.ttl = ttl;
        this.endsAt = sentAt + ttl.toNanos();
        this.renewer =
                Thread.ofVirtual()
                        .name("etcd-lease-" + Long.toHexString(id))
                        .unstarted(this::renew);
    }

    /**
     * Requests a lease with an ID that the client chooses, so that a retry after a lost response
     * finds the same lease instead of creating a second one.
     *
     * @param onRenewed called after each renewal; must not block
     * @throws StoreUnavailable if no quorum responds within the time budget
     */
    static EtcdLease grant(EtcdMembers members, Duration ttl, Duration budget, Runnable onRenewed) {
        if (ttl.getSeconds() < 1 || ttl.getNano() != 0) {
            throw new IllegalArgumentException(
                    "the TTL of a lease must be a positive whole number of seconds: " + ttl);
        }
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl.getSeconds()).build();
        long sentAt = System.nanoTime();
        try {
            LeaseGrantResponse answer =
                    members.callHedged(
                            "grant lease",
                            budget,
                            member -> member.call(LeaseGrpc.getLeaseGrantMethod(), request));
            if (!answer.getError().isEmpty()) {
                throw new StoreUnavailable("grant lease: " + answer.getError(), null);
            }
        } catch (CallFailed e) {
            if (!e.leaseExists()) {
                throw CallFailed.toStoreException("grant lease: rejected by etcd", e);
            }
        }
        EtcdLease lease = new EtcdLease(members, onRenewed, id, ttl, sentAt);
        lease.renewer.start();
        return lease;
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public synchronized Duration remaining() {
        return state == State.HELD ? Duration.ofNanos(endsAt - System.nanoTime()) : Duration.ZERO;
    }

    @Override
    public void onLost(Runnable action) {
        synchronized (this) {
            if (state == State.HELD) {
                actions.add(action);
                return;
            }
            if (state == State.CLOSED) {
                return;
            }
        }
        run(action);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (state != State.HELD) {
                return;
            }
            state = State.CLOSED;
        }
        renewer.interrupt();
        try {
            LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
            members.callHedged(
                    "revoke lease",
                    REVOKE_BUDGET,
                    member -> member.call(LeaseGrpc.getLeaseRevokeMethod(), request));
        } catch (StoreUnavailable | CallFailed e) {
            LOG.debugf(
                    "cannot revoke an etcd lease, leaving it to expire lease=%x reason=%s",
                    id, e.getMessage());
        }
    }

    private void renew() {
        long interval =
                ttl.toNanos()
                        / (ttl.compareTo(LONG_TTL) < 0 ? RENEWALS_PER_TTL : RENEWALS_PER_LONG_TTL);
        long next = nextMultiple(interval);
        while (held()) {
            try {
                Thread.sleep(Duration.ofNanos(Math.max(0, next - System.nanoTime())));
                next = nextMultiple(interval);
                Duration budget = remaining();
                if (budget.isPositive()) {
                    Renewal renewal = members.callHedged("renew lease", budget, this::attempt);
                    renewed(renewal);
                }
            } catch (StoreUnavailable e) {
                LOG.debugf("cannot renew an etcd lease lease=%x reason=%s", id, e.getMessage());
            } catch (CallFailed e) {
                lose(e.reason());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /**
     * All leases of a process are renewed at the same moments, which saves CPU time at both ends.
     */
    private static long nextMultiple(long interval) {
        return (Math.floorDiv(System.nanoTime(), interval) + 1) * interval;
    }

    private CompletableFuture<Renewal> attempt(EtcdMember member) {
        long sentAt = System.nanoTime();
        return member.keepAliveOnce(id).thenApply(answer -> new Renewal(sentAt, answer));
    }

    private boolean held() {
        synchronized (this) {
            if (state != State.HELD) {
                return false;
            }
            if (endsAt - System.nanoTime() > 0) {
                return true;
            }
        }
        lose("not renewed in time");
        return false;
    }

    private void renewed(Renewal renewal) {
        if (renewal.answer.getTTL() <= 0) {
            lose("the lease no longer exists in etcd");
            return;
        }
        onRenewed.run();
        synchronized (this) {
            if (state == State.HELD && endsAt - System.nanoTime() > 0) {
                long renewedEnd = renewal.sentAt + ttl.toNanos();
                endsAt = renewedEnd - endsAt > 0 ? renewedEnd : endsAt;
            }
        }
    }

    private void lose(String reason) {
        List<Runnable> reported;
        synchronized (this) {
            if (state != State.HELD) {
                return;
            }
            state = State.LOST;
            reported = List.copyOf(actions);
        }
        LOG.warnf("etcd lease lost lease=%x reason=%s", id, reason);
        reported.forEach(EtcdLease::run);
    }

    private static void run(Runnable action) {
        Thread.ofVirtual().name("etcd-lease-lost").start(action);
    }

    private record Renewal(long sentAt, LeaseKeepAliveResponse answer) {}
}

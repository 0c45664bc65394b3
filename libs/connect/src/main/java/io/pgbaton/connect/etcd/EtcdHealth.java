package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.pgbaton.cluster.store.Store.StoreHealth;
import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Probes the etcd members with a small read, so that their state is known before a request needs it
 * and a recovered member is used again. Failing members are probed in every round, the preferred
 * one if no other request has proven a quorum lately, and all of them every few rounds. A slow
 * member gets one probe at a time.
 */
final class EtcdHealth implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EtcdHealth.class);
    private static final RangeRequest PROBE =
            RangeRequest.newBuilder()
                    .setKey(EtcdRequests.bytes("/pgbaton/v1/"))
                    .setKeysOnly(true)
                    .build();

    /**
     * The time after startup during which a missing quorum is not logged, because a starting
     * process gets its first responses more slowly.
     */
    private static final Duration STARTUP_GRACE = Duration.ofSeconds(2);

    /**
     * The number of probe rounds per round that includes all members. That is often enough that no
     * connection needs a keepalive ping, whose timeout is short.
     */
    private static final int ALL = 8;

    private final EtcdMembers members;
    private final EtcdTimings timings;
    private final QuorumProof proof;
    private volatile boolean running = true;
    private boolean reported = true;

    EtcdHealth(EtcdMembers members, EtcdTimings timings) {
        this.members = members;
        this.timings = timings;
        this.proof = new QuorumProof(timings, System::nanoTime);
    }

    void start() {
        Thread.ofVirtual().name("etcd-health").start(this::run);
    }

    /**
     * Records that etcd has just completed a linearizable read, a transaction or a lease renewal,
     * which proves that it has a quorum.
     */
    void recordQuorum() {
        proof.renew();
    }

    StoreHealth now() {
        List<String> reachable = new ArrayList<>();
        List<String> unreachable = new ArrayList<>();
        for (EtcdMember member : members.all()) {
            (member.reachable() ? reachable : unreachable).add(member.toString());
        }
        boolean allFailing = members.all().stream().allMatch(member -> member.failure() != null);
        return new StoreHealth(
                proof.holds(allFailing, members.latencyAllowance()), reachable, unreachable);
    }

    @Override
    public void close() {
        running = false;
    }

    private void run() {
        long patientUntil = System.nanoTime() + STARTUP_GRACE.toNanos();
        for (int attempt = 0; running; attempt++) {
            EtcdMember first = members.inOrder().getFirst();
            // The first rounds measure the latency, which a starting process overestimates.
            boolean firstDue = attempt < ALL || proof.needsProbe();
            for (EtcdMember member : members.all()) {
                member.reconnectIfFailing();
                boolean due =
                        attempt % ALL == 0
                                || (member == first && firstDue)
                                || member.failure() != null;
                if (due && !member.isProbing()) {
                    ask(member)
                            .whenComplete((done, failure) -> probeOthersOnFailure(member, failure));
                }
            }
            if (!Wait.sleep(timings.poll())) {
                return;
            }
            StoreHealth health = now();
            if (health.quorum() || System.nanoTime() - patientUntil > 0) {
                logChange(health);
            }
        }
    }

    private CompletableFuture<Void> ask(EtcdMember member) {
        return member.probe(KVGrpc.getRangeMethod(), PROBE).thenAccept(answer -> recordQuorum());
    }

    /**
     * Probes the other healthy members after a probe has failed, because one member's failure does
     * not show whether the quorum is lost.
     */
    private void probeOthersOnFailure(EtcdMember asked, @Nullable Throwable failure) {
        if (failure != null) {
            members.all().stream()
                    .filter(member -> member != asked && member.failure() == null)
                    .filter(member -> !member.isProbing())
                    .forEach(member -> ask(member).thenAccept(done -> {}));
        }
    }

    /** Returns the members' current certificate, login and permission errors. */
    private List<String> accessDenials() {
        return members.all().stream()
                .map(EtcdMember::accessDenial)
                .filter(Objects::nonNull)
                .toList();
    }

    private void logChange(StoreHealth health) {
        if (health.quorum() != reported && running) {
            reported = health.quorum();
            if (reported) {
                LOG.infof("etcd is available again reachable=%s", health.reachable());
            } else {
                LOG.errorf(
                        "etcd is unreachable or has no quorum; failovers and other decisions are suspended"
                                + " reachable=%s unreachable=%s refusals=%s",
                        health.reachable(), health.unreachable(), accessDenials());
            }
        }
    }
}

package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.pgbaton.cluster.access.EtcdAccess;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One member of etcd: its channel, and how its calls went lately. Thread-safe; nothing here blocks.
 */
final class EtcdMember {

    /** How long a probe of a failing member waits. A slower member counts as unavailable. */
    private static final Duration SLOWEST_ANSWER = Duration.ofSeconds(5);

    private final Endpoint endpoint;
    private final ManagedChannel channel;
    private final @Nullable EtcdLogin login;
    private final EtcdTimings timings;
    private final QuorumLatency quorumLatency = new QuorumLatency();
    private volatile @Nullable CallFailed failure;
    private volatile @Nullable String refusal;
    private volatile long failingSince;
    private volatile long answeredCallAt = System.nanoTime();
    private volatile long renewedAt = System.nanoTime();
    private volatile long roundTrip = Long.MAX_VALUE;

    EtcdMember(Endpoint endpoint, EtcdAccess access, EtcdTimings timings) {
        this.endpoint = endpoint;
        this.channel = Channels.open(endpoint, access.tls(), timings);
        this.login = access.user() == null ? null : new EtcdLogin(access.user(), channel);
        this.timings = timings;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /**
     * Sends one unary request, with the deadline of one attempt.
     *
     * @return completes with the answer or with {@link CallFailed}
     */
    <Q, A> CompletableFuture<A> call(MethodDescriptor<Q, A> method, Q request) {
        Answer<A> answer = new Answer<>();
        ClientCalls.asyncUnaryCall(
                channel.newCall(method, answer.sent.on(withDeadline())), request, answer);
        return answer.future;
    }

    /**
     * Sends a read that a quorum answers: how long it takes says how long the others may. After a
     * failure it waits much longer, to find out whether the member is only slow.
     */
    <Q, A> CompletableFuture<A> probe(MethodDescriptor<Q, A> method, Q request) {
        Answer<A> answer = new Answer<>();
        ClientCalls.asyncUnaryCall(
                channel.newCall(
                        method,
                        answer.sent.on(within(failure == null ? attempt() : SLOWEST_ANSWER))),
                request,
                answer);
        return answer.future.thenApply(
                answered -> {
                    quorumLatency.took(Duration.ofNanos(System.nanoTime() - answer.asked));
                    return answered;
                });
    }

    /** Renews a lease once; the answer's TTL is zero when the lease is gone. */
    CompletableFuture<LeaseKeepAliveResponse> keepAliveOnce(long lease) {
        Answer<LeaseKeepAliveResponse> answer = new Answer<>();
        StreamObserver<LeaseKeepAliveRequest> requests =
                ClientCalls.asyncBidiStreamingCall(
                        channel.newCall(
                                LeaseGrpc.getLeaseKeepAliveMethod(),
                                answer.sent.on(withDeadline())),
                        answer);
        requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        requests.onCompleted();
        return answer.future;
    }

    /** Streams without a deadline: watches only. */
    WatchGrpc.WatchStub watches() {
        return WatchGrpc.newStub(channel).withCallCredentials(login);
    }

    /** A watch that was asked for at this time of the monotonic clock was not let in. */
    void watchRefused(String reason, long askedAt) {
        if (login != null && CallFailed.tokenForgotten(reason)) {
            login.renew(askedAt);
        }
    }

    /**
     * The shortest time that an answer has taken, in nanoseconds; the greatest number before one.
     */
    long roundTrip() {
        return roundTrip;
    }

    /** How long an answer may take: a fixed allowance, and twice the recent latency. */
    Duration attempt() {
        return quorumLatency.known()
                ? timings.attempt().plus(quorumLatency().multipliedBy(2))
                : timings.budget();
    }

    /** Returns how long recent answers have taken; zero while that is not known. */
    Duration quorumLatency() {
        return quorumLatency.time();
    }

    /** Why the newest call did not succeed; null when it did. */
    @Nullable CallFailed failure() {
        return failure;
    }

    /** Why the newest call was not let in; null when it was, or did not get there. */
    @Nullable String refusal() {
        return refusal;
    }

    /** For how long no call has succeeded; zero while calls do. */
    Duration failingFor() {
        return failure == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - failingSince);
    }

    /** Whether it answers at all, be it that it has no leader. */
    boolean reachable() {
        CallFailed last = failure;
        return last == null || last.answered();
    }

    /**
     * Has a member that keeps failing connected to anew: gRPC's own backoff grows to two minutes,
     * and a connection into a black hole stays for as long as TCP lets it.
     */
    void reconnectIfFailing(Duration patience) {
        CallFailed last = failure;
        long now = System.nanoTime();
        if (last == null
                || now - failingSince < patience.toNanos()
                || now - renewedAt < patience.toNanos()) {
            return;
        }
        renewedAt = now;
        if (!last.answered()) {
            channel.enterIdle();
            channel.resetConnectBackoff();
            channel.getState(true);
        }
    }

    void close() {
        channel.shutdownNow();
    }

    private CallOptions withDeadline() {
        return within(attempt());
    }

    private CallOptions within(Duration deadline) {
        return CallOptions.DEFAULT
                .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                .withCallCredentials(login);
    }

    private void succeeded(long askedAt) {
        answeredCallAt = askedAt;
        failure = null;
        refusal = null;
    }

    private CallFailed failed(Status status, SentMark sent, long askedAt) {
        CallFailed failed = new CallFailed(endpoint.toString(), status, sent.sent());
        refusal = failed.refusal();
        if (login != null && failed.tokenForgotten()) {
            login.renew(askedAt);
        }
        if (failed.definite()) {
            failure = null;
        } else if (askedAt - answeredCallAt >= 0) {
            // A call that fails after a newer one has succeeded says nothing about the member.
            if (failure == null) {
                failingSince = System.nanoTime();
            }
            failure = failed;
        }
        return failed;
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }

    /** The first answer of a call, or why there is none. */
    private final class Answer<A> implements StreamObserver<A> {

        private final CompletableFuture<A> future = new CompletableFuture<>();
        private final SentMark sent = new SentMark();
        private final long asked = System.nanoTime();

        @Override
        public void onNext(A value) {
            roundTrip = Math.min(roundTrip, System.nanoTime() - asked);
            succeeded(asked);
            future.complete(value);
        }

        @Override
        public void onError(Throwable t) {
            if (!future.isDone()) {
                future.completeExceptionally(failed(Status.fromThrowable(t), sent, asked));
            }
        }

        @Override
        public void onCompleted() {
            onError(Status.CANCELLED.asRuntimeException());
        }
    }
}

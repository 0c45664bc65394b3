package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.pgbaton.cluster.access.EtcdAccess;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The client for one etcd member: holds its gRPC channel and tracks the results of recent calls.
 * Thread-safe; no method blocks.
 */
final class EtcdMember {

    /** The timeout for a probe of a failing member. A slower member counts as unavailable. */
    private static final Duration SLOWEST_ANSWER = Duration.ofSeconds(5);

    private final Endpoint endpoint;
    private final ManagedChannel channel;
    private final @Nullable EtcdLogin login;
    private final EtcdTimings timings;
    private final QuorumLatency quorumLatency = new QuorumLatency();
    private final ReconnectSchedule reconnects = new ReconnectSchedule(System.nanoTime());
    private final RetryGate retries = new RetryGate(System.nanoTime());
    private final Set<CompletableFuture<@Nullable Void>> awaitingRecovery =
            ConcurrentHashMap.newKeySet();
    private volatile @Nullable CallFailed failure;
    private volatile @Nullable String refusal;
    private volatile @Nullable CompletableFuture<?> latestProbe;
    private volatile long failingSince;
    private volatile long answeredCallAt = System.nanoTime();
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
     * Sends one unary request, with the deadline of a single attempt.
     *
     * @return a future that completes with the response or fails with {@link CallFailed}
     */
    <Q, A> CompletableFuture<A> call(MethodDescriptor<Q, A> method, Q request) {
        Answer<A> answer = new Answer<>();
        ClientCalls.asyncUnaryCall(
                channel.newCall(method, answer.sent.on(withDeadline())), request, answer);
        return answer.future;
    }

    /**
     * Sends a linearizable read and records its latency, from which the deadlines of other calls
     * are derived. If the member is failing, the probe waits much longer, to find out whether the
     * member is merely slow.
     */
    <Q, A> CompletableFuture<A> probe(MethodDescriptor<Q, A> method, Q request) {
        Answer<A> answer = new Answer<>();
        latestProbe = answer.future;
        ClientCalls.asyncUnaryCall(
                channel.newCall(
                        method,
                        answer.sent.on(
                                within(failure == null ? attemptTimeout() : SLOWEST_ANSWER))),
                request,
                answer);
        return answer.future.thenApply(answered -> {
            quorumLatency.addSample(Duration.ofNanos(System.nanoTime() - answer.asked));
            return answered;
        });
    }

    /**
     * Makes one attempt of a request that its caller retries. If the member is failing and has just
     * been tried, the attempt fails with the same error without being sent.
     */
    <A> CompletableFuture<A> attempt(Function<EtcdMember, CompletableFuture<A>> request) {
        CallFailed last = failure;
        return last == null || retries.tryPass(System.nanoTime(), failingFor())
                ? request.apply(this)
                : CompletableFuture.failedFuture(last.forUnsentRequest());
    }

    /** Returns a future that completes when the member recovers from a failure, or after a time. */
    CompletableFuture<@Nullable Void> whenRecovered(Duration atMost) {
        CompletableFuture<@Nullable Void> recovered = new CompletableFuture<>();
        awaitingRecovery.add(recovered);
        return recovered
                .completeOnTimeout(null, atMost.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((_, _) -> awaitingRecovery.removeIf(CompletableFuture::isDone));
    }

    /** Returns whether a probe is waiting for its response on the current connection. */
    boolean isProbing() {
        CompletableFuture<?> probe = latestProbe;
        return probe != null && !probe.isDone();
    }

    /** Renews a lease once. The TTL in the response is zero if the lease no longer exists. */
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

    /** Returns a stub whose streams have no deadline. Use it only for watches. */
    WatchGrpc.WatchStub watchStub() {
        return WatchGrpc.newStub(channel).withCallCredentials(login);
    }

    /**
     * Handles a watch that etcd has canceled: triggers a new login if the authentication token was
     * the cause.
     *
     * @param askedAt the time at which the watch was requested, on the monotonic clock
     */
    void onWatchCanceled(String reason, long askedAt) {
        if (login != null && CallFailed.isTokenInvalid(reason)) {
            login.discardToken(askedAt);
        }
    }

    /**
     * Returns the shortest response time measured so far in nanoseconds, or {@code Long.MAX_VALUE}
     * before the first response.
     */
    long roundTrip() {
        return roundTrip;
    }

    /**
     * Returns the timeout for one call: a fixed allowance plus twice the recent latency, or the
     * whole request budget while the latency is unknown.
     */
    Duration attemptTimeout() {
        return quorumLatency.known()
                ? timings.attempt().plus(quorumLatency().multipliedBy(2))
                : timings.budget();
    }

    /** Returns the latency of recent quorum reads, or zero while it is unknown. */
    Duration quorumLatency() {
        return quorumLatency.estimate();
    }

    /** Returns the failure of the latest call, or null if that call succeeded. */
    @Nullable CallFailed failure() {
        return failure;
    }

    /**
     * Returns the certificate, login or permission error of the latest call, or null if the call
     * was accepted or did not reach the member.
     */
    @Nullable String accessDenial() {
        return refusal;
    }

    /** Returns how long calls to this member have been failing, or zero while they succeed. */
    Duration failingFor() {
        return failure == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - failingSince);
    }

    /**
     * Returns whether the member responds at all, even if only with an error such as "no leader".
     */
    boolean reachable() {
        CallFailed last = failure;
        return last == null || last.cameFromEtcd();
    }

    /**
     * Forces a reconnect to a failing member, if one is due. gRPC's own backoff grows to two
     * minutes, and a connection whose packets are dropped stays open until TCP times out.
     */
    synchronized void reconnectIfFailing() {
        CallFailed last = failure;
        if (last == null || last.cameFromEtcd()) {
            return;
        }
        ConnectivityState state = channel.getState(false);
        boolean connected =
                state == ConnectivityState.READY || state == ConnectivityState.CONNECTING;
        if (reconnects.tryReconnect(System.nanoTime(), failingSince, connected)) {
            latestProbe = null;
            channel.enterIdle();
            channel.resetConnectBackoff();
            channel.getState(true);
        }
    }

    void close() {
        channel.shutdownNow();
    }

    private CallOptions withDeadline() {
        return within(attemptTimeout());
    }

    private CallOptions within(Duration deadline) {
        return CallOptions.DEFAULT
                .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                .withCallCredentials(login);
    }

    private void succeeded(long askedAt) {
        boolean recovered = failure != null;
        answeredCallAt = askedAt;
        failure = null;
        refusal = null;
        if (recovered) {
            awaitingRecovery.forEach(waiting -> waiting.complete(null));
        }
    }

    private CallFailed failed(Status status, SentMark sent, long askedAt) {
        CallFailed failed = new CallFailed(endpoint.toString(), status, sent.sent());
        refusal = failed.accessDenial();
        if (login != null && failed.isTokenInvalid()) {
            login.discardToken(askedAt);
        }
        if (failed.isPermanent()) {
            failure = null;
        } else if (askedAt - answeredCallAt >= 0) {
            // This failure counts only because no newer call has succeeded; otherwise it would be
            // outdated.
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

    /** Completes a future with the first response to a call, or with the call's failure. */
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

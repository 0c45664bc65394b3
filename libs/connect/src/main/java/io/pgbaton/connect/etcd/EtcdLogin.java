package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.pgbaton.cluster.access.EtcdUser;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Logs in to one etcd member when a call first requires it, and attaches the resulting token to
 * each call. etcd invalidates a token after 5 minutes without a call, when the member restarts, and
 * when a password changes. A caller whose token is rejected calls {@link #discardToken} to trigger
 * a new login.
 */
final class EtcdLogin extends CallCredentials {

    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** The login timeout. etcd needs 0.1 s of CPU time or more to check a password. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** The delay before a rejected password is tried again. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final EtcdUser user;
    private final Channel channel;
    private @Nullable CompletableFuture<Metadata> login;
    private long startedAt;

    EtcdLogin(EtcdUser user, Channel channel) {
        this.user = user;
        this.channel = channel;
    }

    @Override
    public void applyRequestMetadata(RequestInfo info, Executor executor, MetadataApplier call) {
        token().whenComplete((token, failure) -> {
            if (failure == null) {
                call.apply(token);
            } else {
                call.fail(status(failure));
            }
        });
    }

    /**
     * Discards the token after etcd has rejected it in a call, so that the next call logs in again.
     * Does nothing if the latest login is still running or began after that call.
     *
     * @param callStartedAt the start time of the rejected call, on the monotonic clock
     */
    synchronized void discardToken(long callStartedAt) {
        if (login != null && login.isDone() && callStartedAt - startedAt > 0) {
            login = null;
        }
    }

    private synchronized CompletableFuture<Metadata> token() {
        CompletableFuture<Metadata> known = login;
        if (known == null || known.isCompletedExceptionally() && !isRetryDelayed(known)) {
            CompletableFuture<Metadata> asked = new CompletableFuture<>();
            startedAt = System.nanoTime();
            login = asked;
            Thread.ofVirtual().name("etcd-login").start(() -> logIn(asked));
            return asked;
        }
        return known;
    }

    private boolean isRetryDelayed(CompletableFuture<Metadata> failed) {
        return status(failed.exceptionNow()).getCode() == Status.Code.UNAUTHENTICATED
                && System.nanoTime() - startedAt < PAUSE.toNanos();
    }

    private void logIn(CompletableFuture<Metadata> asked) {
        try {
            AuthenticateResponse answer =
                    ClientCalls.blockingUnaryCall(
                            channel,
                            AuthGrpc.getAuthenticateMethod(),
                            CallOptions.DEFAULT.withDeadlineAfter(
                                    TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                            AuthenticateRequest.newBuilder()
                                    .setName(user.name())
                                    .setPassword(PasswordFile.read(user.passwordFile()))
                                    .build());
            Metadata headers = new Metadata();
            headers.put(TOKEN, answer.getToken());
            asked.complete(headers);
        } catch (UnusablePasswordFile e) {
            asked.completeExceptionally(
                    Status.UNAUTHENTICATED
                            .withDescription(CallFailed.SERVER + e.getMessage())
                            .asRuntimeException());
        } catch (RuntimeException e) {
            if (CallFailed.SERVER
                    .concat("authentication is not enabled")
                    .equals(status(e).getDescription())) {
                asked.complete(new Metadata());
            } else {
                asked.completeExceptionally(e);
            }
        }
    }

    /**
     * Returns the gRPC status of a failed login. A rejected password is mapped to UNAUTHENTICATED,
     * because gRPC would turn etcd's status code into an internal error.
     */
    private static Status status(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        Status status = Status.fromThrowable(cause);
        return status.getCode() == Status.Code.INVALID_ARGUMENT
                ? Status.UNAUTHENTICATED.withDescription(status.getDescription())
                : status;
    }
}

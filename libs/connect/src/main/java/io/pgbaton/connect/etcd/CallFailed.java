package io.pgbaton.connect.etcd;

import io.grpc.Status;
import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.cluster.store.StoreUnavailable;
import org.jspecify.annotations.Nullable;

/** Thrown when a single call to one etcd member fails. */
final class CallFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The prefix of the error messages that the etcd server generates. */
    static final String SERVER = "etcdserver: ";

    private static final String BUSY = "too many requests";

    private final String member;
    private final transient Status status;
    private final boolean sent;

    /**
     * Creates an exception for a failed call to the named member.
     *
     * @param sent whether any part of the request may have left this host
     */
    CallFailed(String member, Status status, boolean sent) {
        super(member + ": " + text(status), status.getCause());
        this.member = member;
        this.status = status;
        this.sent = sent;
    }

    /** Returns this failure for a later request, which was not sent because of it. */
    CallFailed forUnsentRequest() {
        return new CallFailed(member, status, false);
    }

    /**
     * Returns the exception to throw to callers when no more attempts will be made: {@link
     * StoreAccessDenied} if the last failure was an access problem, and otherwise {@link
     * StoreUnavailable}.
     */
    static StoreUnavailable toStoreException(String what, @Nullable CallFailed last) {
        String refusal = last == null ? null : last.accessDenial();
        return refusal == null
                ? new StoreUnavailable(what, last)
                : new StoreAccessDenied(refusal, last);
    }

    /** Returns the status code and etcd's error message, without the details that gRPC adds. */
    String reason() {
        return text(status);
    }

    /**
     * Returns a description of the certificate, login or permission problem, or null if the failure
     * has another cause and may be temporary.
     */
    @Nullable String accessDenial() {
        String message = AccessRefusal.describe(status);
        return message == null ? null : member + " " + message;
    }

    /**
     * Returns whether the request certainly changed nothing: it was never sent, or etcd rejected it
     * before proposing it to Raft (see etcd's server/etcdserver/api/v3rpc/interceptor.go and
     * rpctypes/error.go).
     */
    boolean surelyNotApplied() {
        return !sent
                || hasServerMessage("no leader")
                || hasServerMessage(BUSY)
                || hasServerMessage("server stopped")
                || isTokenInvalid()
                || isPermanent();
    }

    /**
     * Returns whether a retry cannot succeed, because etcd understood the request and rejected it.
     */
    boolean isPermanent() {
        return switch (status.getCode()) {
            case INVALID_ARGUMENT,
                    NOT_FOUND,
                    FAILED_PRECONDITION,
                    PERMISSION_DENIED,
                    UNAUTHENTICATED,
                    RESOURCE_EXHAUSTED,
                    UNIMPLEMENTED,
                    OUT_OF_RANGE ->
                    cameFromEtcd() && !hasServerMessage(BUSY) && !isTokenInvalid();
            default -> false;
        };
    }

    /** Returns whether the error came from etcd itself, rather than from a failed connection. */
    boolean cameFromEtcd() {
        String description = status.getDescription();
        return description != null && description.startsWith("etcdserver:");
    }

    /**
     * Returns whether the authentication token is no longer valid, so that logging in again will
     * help.
     */
    boolean isTokenInvalid() {
        return isTokenInvalid(status.getDescription());
    }

    /**
     * Returns whether an etcd error message means that the client must log in again. A watch
     * receives such a message in its response stream.
     */
    static boolean isTokenInvalid(@Nullable String output) {
        return output != null
                && (output.endsWith(SERVER + "invalid auth token")
                        || output.endsWith(SERVER + "revision of auth store is old"));
    }

    /** Returns whether the lease named in the request does not exist. */
    boolean leaseNotFound() {
        return hasServerMessage("requested lease not found");
    }

    /** Returns whether a lease with the requested ID already exists. */
    boolean leaseExists() {
        return hasServerMessage("lease already exists");
    }

    private boolean hasServerMessage(String text) {
        return (SERVER + text).equals(status.getDescription());
    }

    private static String text(Status status) {
        String description = status.getDescription();
        Throwable cause = status.getCause();
        String code = status.getCode().name();
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED || description == null) {
            return code;
        }
        return cause == null || cause.getMessage() == null
                ? code + ": " + description
                : code + ": " + description + ": " + cause.getMessage();
    }
}

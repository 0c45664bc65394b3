package io.pgbaton.connect.etcd;

import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import io.pgbaton.cluster.tls.CertificateFlaw;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a rejected etcd connection, login or request from an unreachable etcd, and
 * describes the rejection for the administrator.
 */
final class AccessRefusal {

    private AccessRefusal() {}

    /**
     * Returns a description of the TLS, login or permission problem, or null if the status has
     * another cause.
     */
    static @Nullable String describe(Status status) {
        String flaw = CertificateFlaw.describe(status.getCause());
        if (flaw != null) {
            return flaw;
        }
        if (status.getCause() instanceof NotSslRecordException) {
            return "does not use TLS; use an http:// endpoint";
        }
        String output = String.valueOf(status.getDescription());
        if (!output.startsWith(CallFailed.SERVER)) {
            return null;
        }
        String own = output.substring(CallFailed.SERVER.length());
        if (own.equals("user name is empty")) {
            return "requires a user name and password";
        }
        return List.of(Status.Code.PERMISSION_DENIED, Status.Code.UNAUTHENTICATED)
                                .contains(status.getCode())
                        && !CallFailed.isTokenInvalid(output)
                ? "answers: " + own
                : null;
    }
}

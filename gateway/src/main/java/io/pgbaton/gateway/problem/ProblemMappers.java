package io.pgbaton.gateway.problem;

import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.requests.RequestFailedException;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Converts the exceptions of the API's resources to problem details. */
public class ProblemMappers {

    @ServerExceptionMapper
    public Response problem(Problem problem) {
        return Response.status(problem.status())
                .type(Problem.MEDIA_TYPE)
                .entity(problem.json())
                .build();
    }

    @ServerExceptionMapper
    public Response requestFailed(RequestFailedException e) {
        String detail = String.valueOf(e.getMessage());
        return problem(
                switch (e.kind()) {
                    case CONFLICT ->
                            new Problem(409, "the cluster's state prevents the operation", detail);
                    case INVALID -> new Problem(422, "invalid operation", detail);
                    case NOT_FOUND -> new Problem(404, "no such operation", detail);
                    case UNAVAILABLE -> new Problem(503, "etcd is unavailable", detail);
                });
    }

    @ServerExceptionMapper
    public Response storeUnavailable(StoreUnavailable e) {
        return problem(
                new Problem(
                        503,
                        "etcd is unavailable",
                        e instanceof StoreAccessDenied
                                ? "etcd denies the gateway access: " + e.getMessage()
                                : "etcd has no quorum or is unreachable from the gateway; start the etcd members"));
    }
}

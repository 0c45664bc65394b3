package io.pgbaton.gateway.http;

import io.pgbaton.cluster.store.Json;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Writes a {@link Problem} as {@code application/problem+json}. */
@Provider
public class ProblemAnswer implements ExceptionMapper<Problem> {

    /**
     * An RFC 9457 body without the optional {@code type}, so the title alone describes the problem.
     */
    record Body(String title, int status, String detail) {}

    @Override
    public Response toResponse(Problem problem) {
        Body body =
                new Body(problem.title(), problem.status(), String.valueOf(problem.getMessage()));
        return Response.status(problem.status())
                .type("application/problem+json")
                .entity(Json.write(body))
                .build();
    }
}

package io.pgbaton.gateway.http;

import io.pgbaton.gateway.access.Login;
import io.pgbaton.operations.access.AccessRole;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** {@code GET /api/v1/login}: returns the caller's name and roles. */
@Path("/api/v1/login")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "access")
public class LoginResource {

    /**
     * The caller's login.
     *
     * @param roles the roles by cluster; {@code *} stands for all clusters
     */
    public record CurrentLogin(String name, String authentication, Map<String, AccessRole> roles) {}

    @GET
    @Operation(summary = "Get the caller's name and roles")
    public CurrentLogin login(@Context RoutingContext request) {
        Login login = Login.of(request);
        return new CurrentLogin(login.name(), login.authentication(), login.roles());
    }
}

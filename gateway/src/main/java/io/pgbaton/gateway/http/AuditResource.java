package io.pgbaton.gateway.http;

import io.pgbaton.gateway.GatewayService;
import io.pgbaton.gateway.access.Login;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.requests.EtcdOperations;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Returns a cluster's audit log, and single operations. */
@Path("/api/v1/clusters/{name}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "audit")
public class AuditResource {

    private static final Pattern LOG_NAME = Pattern.compile("[a-z0-9_-]+");

    private final GatewayService service;
    private final RoutingContext http;

    AuditResource(GatewayService service, RoutingContext http) {
        this.service = service;
        this.http = http;
    }

    @GET
    @Path("audit")
    @Operation(summary = "List the audit log, oldest first, in the format of pgbaton audit --json")
    public List<OperationRecord> audit(
            @Parameter(description = "A cluster, or _global for the operations that belong to none")
                    @PathParam("name")
                    String name,
            @Parameter(description = "The earliest time, in ISO 8601") @QueryParam("since")
                    @Nullable String since,
            @Parameter(description = "Return only this many of the newest entries")
                    @QueryParam("limit")
                    @Nullable String limit) {
        List<OperationRecord> entries =
                readable(name).audit(QueryValues.since(since), QueryValues.limit(limit));
        if (entries.isEmpty() && !name.equals(AuditLog.GLOBAL)) {
            service.requireCluster(name, Login.of(http));
        }
        return entries;
    }

    @GET
    @Path("operations/{id}")
    @Operation(summary = "Get an operation or a dry run, with its report, progress and result")
    @APIResponse(responseCode = "200", description = "The operation")
    @APIResponse(
            responseCode = "404",
            description = "There is no such operation, or it has left the audit log")
    public OperationRecord operation(@PathParam("name") String name, @PathParam("id") String id) {
        return readable(name).get(id);
    }

    /** The log of a removed cluster remains readable. */
    private EtcdOperations readable(String name) {
        Login.of(http).require(AccessRole.VIEWER, name);
        if (!LOG_NAME.matcher(name).matches()) {
            service.requireCluster(name, Login.of(http));
        }
        return service.operations(name);
    }
}

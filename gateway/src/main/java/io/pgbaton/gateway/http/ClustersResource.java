package io.pgbaton.gateway.http;

import io.pgbaton.gateway.GatewayService;
import io.pgbaton.gateway.access.Login;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.status.ClusterStatus;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** {@code GET /api/v1/clusters}: returns the same data as {@code pgbaton status --json}. */
@Path("/api/v1/clusters")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "clusters")
public class ClustersResource {

    private final GatewayService service;
    private final RoutingContext http;

    ClustersResource(GatewayService service, RoutingContext http) {
        this.http = http;
        this.service = service;
    }

    @GET
    @Operation(
            summary =
                    "List the clusters that the caller may see, in the format of pgbaton status --json")
    public List<ClusterStatus> clusters() {
        service.requireLoaded();
        return service.board().statuses().stream()
                .filter(status -> Login.of(http).sees(status.cluster()))
                .toList();
    }

    @GET
    @Path("{name}")
    @Operation(summary = "Get one cluster, in the format of pgbaton status --json")
    @APIResponse(responseCode = "200", description = "The cluster's status")
    @APIResponse(responseCode = "404", description = "There is no cluster of that name")
    @APIResponse(responseCode = "503", description = "The gateway has not read etcd yet")
    public ClusterStatus cluster(@PathParam("name") String name) {
        Login login = Login.of(http);
        login.require(AccessRole.VIEWER, name);
        service.requireLoaded();
        return service.board().status(name).orElseThrow(() -> service.unknownCluster(name, login));
    }
}

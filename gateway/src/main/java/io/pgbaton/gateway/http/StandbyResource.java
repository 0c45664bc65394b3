package io.pgbaton.gateway.http;

import io.pgbaton.gateway.GatewayService;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.gateway.status.UnknownStatus;
import io.pgbaton.operations.status.ClusterStatus;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * {@code GET /api/v1/clusters/{name}/standbys/{node}}: a health check for load balancers that route
 * reads.
 */
@Path("/api/v1/clusters/{name}/standbys/{node}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "clusters")
public class StandbyResource {

    private final ClustersResource clusters;

    StandbyResource(GatewayService service, RoutingContext http) {
        this.clusters = new ClustersResource(service, http);
    }

    @GET
    @Operation(
            summary = "Check whether a node may serve reads",
            description =
                    "A health check for load balancers, which use the response's status code.")
    @APIResponse(responseCode = "200", description = "The node may serve reads")
    @APIResponse(responseCode = "404", description = "There is no such cluster or node")
    @APIResponse(
            responseCode = "503",
            description = "The node must not serve reads now; the response gives the reason")
    public ClusterStatus.NodeLine standby(
            @PathParam("name") String name,
            @PathParam("node") String node,
            @Parameter(
                            description =
                                    "Maximum replication lag in bytes of WAL, in addition to the limit in the cluster file")
                    @QueryParam("lag")
                    @DefaultValue("9223372036854775807")
                    long lag) {
        ClusterStatus status = clusters.cluster(name);
        String unknown = UnknownStatus.explanation(status).orElse(null);
        if (unknown != null) {
            throw new Problem(503, "node is not available for reads", unknown);
        }
        ClusterStatus.NodeLine line =
                status.nodes().stream()
                        .filter(one -> one.node().equals(node))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new Problem(
                                                404,
                                                "no such node",
                                                name + " has no node " + node));
        Long lacks = line.lagBytes();
        String objection = line.noReads();
        if (objection == null && lacks != null && lacks > lag) {
            objection =
                    "its replication lag is " + lacks + " bytes; at most " + lag + " are allowed";
        }
        if (objection != null) {
            throw new Problem(503, "node is not available for reads", objection);
        }
        return line;
    }
}

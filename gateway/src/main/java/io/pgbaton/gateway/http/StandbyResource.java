package io.pgbaton.gateway.http;

import io.pgbaton.gateway.GatewayService;
import io.pgbaton.operations.status.ClusterStatus;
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

    StandbyResource(GatewayService service) {
        this.clusters = new ClustersResource(service);
    }

    @GET
    @Operation(
            summary = "Whether clients may read from a node",
            description = "For load balancers, which go by the status of the answer.")
    @APIResponse(responseCode = "200", description = "They may")
    @APIResponse(responseCode = "404", description = "There is no such cluster or node")
    @APIResponse(responseCode = "503", description = "Not now; the answer says why")
    public ClusterStatus.NodeLine standby(
            @PathParam("name") String name,
            @PathParam("node") String node,
            @Parameter(
                            description =
                                    "How many bytes of the log it may lack, besides the limit of the cluster file")
                    @QueryParam("lag")
                    @DefaultValue("9223372036854775807")
                    long lag) {
        ClusterStatus.NodeLine line =
                clusters.cluster(name).nodes().stream()
                        .filter(one -> one.node().equals(node))
                        .findFirst()
                        .orElseThrow(
                                () -> new Problem(404, "no such node", name + " has no " + node));
        Long lacks = line.lagBytes();
        String objection = line.noReads();
        if (objection == null && lacks != null && lacks > lag) {
            objection = "it lacks " + lacks + " bytes; " + lag + " are allowed";
        }
        if (objection != null) {
            throw new Problem(503, "not to be read from now", objection);
        }
        return line;
    }
}

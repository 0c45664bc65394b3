package io.pgbaton.gateway.http;

import io.pgbaton.gateway.GatewayService;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.gateway.status.NodeChecks;
import io.pgbaton.gateway.status.UnknownStatus;
import io.pgbaton.operations.status.ClusterStatus;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the health checks for load balancers (docs/install/load-balancers.md). */
@Path("/api/v1/clusters/{name}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "clusters")
public class NodeChecksResource {

    private final GatewayService service;
    private final ClustersResource clusters;

    NodeChecksResource(GatewayService service, RoutingContext http) {
        this.service = service;
        this.clusters = new ClustersResource(service, http);
    }

    @GET
    @Path("standbys/{node}")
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
                                    "Maximum replication lag in bytes of WAL or with a unit, in addition to the limit in the cluster file")
                    @QueryParam("lag")
                    @Nullable String maxLag) {
        ClusterStatus.NodeLine line =
                line(clusters.cluster(name), node, "node is not available for reads");
        long lag = QueryValues.lag(maxLag).orElse(Long.MAX_VALUE);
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

    @GET
    @Path("nodes/{node}/{check}")
    @Operation(
            summary = "Check a node's role",
            description =
                    "Health checks for load balancers that correspond to those of Patroni's REST API.")
    @APIResponse(responseCode = "200", description = "The node passes the check")
    @APIResponse(
            responseCode = "400",
            description = "A query parameter is invalid or not supported")
    @APIResponse(responseCode = "404", description = "There is no such cluster, node or check")
    @APIResponse(
            responseCode = "503",
            description = "The node fails the check; the response gives the reason")
    public ClusterStatus.NodeLine check(
            @PathParam("name") String name,
            @PathParam("node") String node,
            @Parameter(description = "One of primary, replica, read-only and health")
                    @PathParam("check")
                    String check,
            @Parameter(description = "Maximum replay lag of a standby, such as 10MB")
                    @QueryParam("lag")
                    @Nullable String lag,
            @Context UriInfo uri) {
        ClusterStatus status = clusters.cluster(name);
        if (!Set.of("lag").containsAll(uri.getQueryParameters().keySet())) {
            throw new Problem(
                    400,
                    "invalid query",
                    "The only supported parameter is lag; remove the others.");
        }
        OptionalLong maxLag = QueryValues.lag(lag);
        String title = "node fails the check";
        ClusterStatus.NodeLine line = line(status, node, title);
        NodeChecks checks = NodeChecks.of(status, service.board().nodeStates(name));
        Optional<String> failure =
                switch (check) {
                    case "primary", "read-write", "leader", "master" -> checks.primary(line);
                    case "replica" -> checks.replica(line, maxLag);
                    case "read-only" -> checks.readOnly(line, maxLag);
                    case "health" -> checks.health(line);
                    default ->
                            throw new Problem(
                                    404,
                                    "no such check",
                                    "Use primary, replica, read-only or health.");
                };
        if (failure.isPresent()) {
            throw new Problem(503, title, failure.get());
        }
        return line;
    }

    private static ClusterStatus.NodeLine line(
            ClusterStatus status, String node, String titleIfUnknown) {
        Optional<String> unknown = UnknownStatus.explanation(status);
        if (unknown.isPresent()) {
            throw new Problem(503, titleIfUnknown, unknown.get());
        }
        return status.nodes().stream()
                .filter(one -> one.node().equals(node))
                .findFirst()
                .orElseThrow(() ->
                        new Problem(
                                404, "no such node", status.cluster() + " has no node " + node));
    }
}

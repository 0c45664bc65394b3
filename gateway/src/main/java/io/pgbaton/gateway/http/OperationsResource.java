package io.pgbaton.gateway.http;

import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.requests.OperationRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SecuritySchemeType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirement;
import org.eclipse.microprofile.openapi.annotations.security.SecurityScheme;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** {@code POST /api/v1/clusters/{name}/...}: accepts operations. */
@Path("/api/v1/clusters/{name}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(
        name = "operations",
        description = "Each request needs the role operator, unless it states otherwise.")
@SecurityScheme(
        securitySchemeName = "token",
        type = SecuritySchemeType.HTTP,
        scheme = "bearer",
        description = "A named token, or a JWT of the identity provider")
@SecurityRequirement(name = "token")
@APIResponse(
        responseCode = "200",
        description = "The operation has ended; see its result",
        content = @Content(schema = @Schema(implementation = OperationRecord.class)))
@APIResponse(
        responseCode = "202",
        description = "The operation is pending; poll the URL in Location",
        content = @Content(schema = @Schema(implementation = OperationRecord.class)))
@APIResponse(responseCode = "400", description = "The body or Idempotency-Key is invalid")
@APIResponse(responseCode = "401", description = "The login is missing or invalid")
@APIResponse(
        responseCode = "403",
        description = "The login lacks the role, or the request is insecure")
@APIResponse(responseCode = "404", description = "There is no such cluster or operation")
@APIResponse(
        responseCode = "409",
        description = "Another operation is running, or the epoch has changed")
@APIResponse(
        responseCode = "422",
        description = "An option does not fit the cluster, or the key was used for another request")
@APIResponse(
        responseCode = "503",
        description = "etcd is unavailable; retry with the same Idempotency-Key")
public class OperationsResource {

    /** The parts that all requests have in common. */
    public static class Target {
        @PathParam("name")
        String cluster = "";

        /** Declared for the OpenAPI document; {@link OperationSubmitter} checks the header. */
        @HeaderParam("Idempotency-Key")
        @Parameter(
                required = true,
                description = "A new random value for each operation, and the same one for a retry")
        @Nullable String idempotencyKey;
    }

    private final OperationSubmitter submitter;
    private final RoutingContext http;

    OperationsResource(OperationSubmitter submitter, RoutingContext http) {
        this.submitter = submitter;
        this.http = http;
    }

    @POST
    @Path("switchovers")
    @Operation(summary = "Request a switchover, or its dry run")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = OperationRequest.Switchover.class)))
    public Response switchover(@BeanParam Target target, byte[] body) {
        return submitter.submit(http, target.cluster, body, OperationRequest.Switchover.class);
    }

    @POST
    @Path("restarts")
    @Operation(summary = "Request a rolling restart, or its dry run")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = OperationRequest.Restart.class)))
    public Response restart(@BeanParam Target target, byte[] body) {
        return submitter.submit(http, target.cluster, body, OperationRequest.Restart.class);
    }

    @POST
    @Path("failovers")
    @Operation(summary = "Request the dry run of a forced failover, or accept one (role admin)")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = OperationRequest.Failover.class)))
    public Response failover(@BeanParam Target target, byte[] body) {
        return submitter.submit(http, target.cluster, body, OperationRequest.Failover.class);
    }

    @POST
    @Path("backups")
    @Operation(summary = "Request a backup")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = OperationRequest.TakeBackup.class)))
    public Response takeBackup(@BeanParam Target target, byte[] body) {
        return submitter.submit(http, target.cluster, body, OperationRequest.TakeBackup.class);
    }

    @POST
    @Path("drills")
    @Operation(summary = "Request a restore drill")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = OperationRequest.Drill.class)))
    public Response drill(@BeanParam Target target, byte[] body) {
        return submitter.submit(http, target.cluster, body, OperationRequest.Drill.class);
    }

    @POST
    @Path("holds")
    @Operation(summary = "Prevent failovers and switchovers")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = OperationRequest.PlaceHold.class)))
    public Response placeHold(@BeanParam Target target, byte[] body) {
        return submitter.submit(http, target.cluster, body, OperationRequest.PlaceHold.class);
    }

    @POST
    @Path("releases")
    @Operation(summary = "End a hold, or acknowledge a failover")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = OperationRequest.Release.class)))
    public Response release(@BeanParam Target target, byte[] body) {
        return submitter.submit(http, target.cluster, body, OperationRequest.Release.class);
    }

    @POST
    @Path("cancellations")
    @Operation(summary = "Cancel an operation")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = OperationRequest.Cancel.class)))
    public Response cancel(@BeanParam Target target, byte[] body) {
        return submitter.submit(http, target.cluster, body, OperationRequest.Cancel.class);
    }
}

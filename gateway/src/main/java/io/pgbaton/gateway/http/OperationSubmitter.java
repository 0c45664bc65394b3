package io.pgbaton.gateway.http;

import io.pgbaton.cluster.store.Json;
import io.pgbaton.gateway.GatewayConfig;
import io.pgbaton.gateway.GatewayService;
import io.pgbaton.gateway.access.Login;
import io.pgbaton.gateway.access.WriteGuard;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.Sha256;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.util.Set;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Authorizes a request for an operation, and submits it at most once. */
@ApplicationScoped
class OperationSubmitter {

    private static final Logger LOG = Logger.getLogger(OperationSubmitter.class);
    private static final Pattern KEY = Pattern.compile("[ -~]{1,255}");
    private static final int ID_LENGTH = 32;

    private final GatewayService service;
    private final GatewayConfig config;

    OperationSubmitter(GatewayService service, GatewayConfig config) {
        this.service = service;
        this.config = config;
    }

    /** Returns the response: 202 while the operation is pending, and 200 once it has ended. */
    Response submit(
            RoutingContext http,
            String cluster,
            byte[] body,
            Class<? extends OperationRequest> type) {
        Login login = Login.of(http);
        try {
            return submit(http, login, cluster, body, type);
        } catch (Problem problem) {
            if (problem.status() == 403) {
                LOG.warnf(
                        "operation denied login=%s client=%s path=%s",
                        login.name(), http.request().remoteAddress(), http.request().path());
            }
            throw problem;
        }
    }

    private Response submit(
            RoutingContext http,
            Login login,
            String cluster,
            byte[] body,
            Class<? extends OperationRequest> type) {
        login.require(
                type == OperationRequest.Failover.class ? AccessRole.ADMIN : AccessRole.OPERATOR,
                cluster);
        WriteGuard.check(http.request(), config.behindTlsProxy());
        if (!http.queryParams().isEmpty()) {
            throw new Problem(
                    400, "unexpected query", "Send the options in the JSON body, not in the URL.");
        }
        String id = operationId(http, login, cluster);
        OperationRequest request = RequestBodies.parse(body, type);
        service.requireCluster(cluster, login);
        EtcdOperations operations = service.operations(cluster);
        if (request instanceof OperationRequest.Cancel cancel
                && cancelsFailover(operations, cancel.operation())) {
            login.require(AccessRole.ADMIN, cluster);
        }
        OperationRecord operation =
                operations.submitOnce(
                        request,
                        new Requester(
                                id,
                                login.name(),
                                login.authentication(),
                                request.reason(),
                                Sha256.of(request.path() + Json.write(request))));
        http.response().putHeader("Location", "operations/" + id);
        return Response.status(operation.hasEnded() ? Response.Status.OK : Response.Status.ACCEPTED)
                .entity(operation)
                .build();
    }

    private static boolean cancelsFailover(EtcdOperations operations, @Nullable String target) {
        return target != null
                && OperationType.labeled(target).isEmpty()
                && Set.of(OperationType.FAILOVER.label(), OperationType.SITE_TAKE.label())
                        .contains(operations.get(target).type());
    }

    /**
     * Derives the ID from the idempotency key, so that a retry at any gateway finds the same
     * operation.
     */
    private static String operationId(RoutingContext http, Login login, String cluster) {
        String key = http.request().getHeader("Idempotency-Key");
        if (key == null || !KEY.matcher(key).matches()) {
            throw new Problem(
                    400,
                    "Idempotency-Key is required",
                    "Send a new random value of up to 255 ASCII characters, such as a UUID, in the header Idempotency-Key, and the same value when you retry.");
        }
        return Sha256.of(String.join("\n", login.authentication(), login.name(), cluster, key))
                .substring(0, ID_LENGTH);
    }
}

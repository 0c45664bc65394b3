package io.pgbaton.cli.gateway;

import static io.pgbaton.cli.gateway.GatewayClient.encode;

import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.OperationRequest;
import java.time.Instant;
import java.util.List;

/** Performs a cluster's routine operations through a gateway. */
public record GatewayOperations(GatewayClient gateway, String cluster)
        implements ClusterOperations {

    @Override
    public OperationRecord submit(OperationRequest request, String author) {
        return gateway.post(path(request.path()), request, OperationRecord.class);
    }

    @Override
    public OperationRecord get(String id) {
        return gateway.get(path("operations/" + encode(id)), OperationRecord.class);
    }

    @Override
    public List<OperationRecord> audit(Instant since, int limit) {
        return List.of(
                gateway.get(
                        path("audit?since=" + encode(since) + "&limit=" + limit),
                        OperationRecord[].class));
    }

    private String path(String rest) {
        return "clusters/" + encode(cluster) + "/" + rest;
    }
}

package io.pgbaton.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.store.StoreMember;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.status.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of a support bundle, before {@link Redaction}.
 *
 * @param versions the versions of this command and its platform, and of each node and pool
 * @param missing the parts that could not be collected, each with the reason
 * @param events CloudEvents, oldest first
 */
record SupportBundle(
        Instant createdAt,
        List<String> missing,
        Map<String, String> versions,
        List<StoreMember> etcd,
        List<Cluster> clusters,
        List<JsonNode> events) {

    /**
     * One cluster. Without etcd, it has only a status.
     *
     * @param settings the values of the cluster file, including defaults; null if unknown
     */
    record Cluster(
            ClusterStatus status,
            @Nullable JsonNode settings,
            @Nullable List<EpochRecord> history,
            @Nullable List<OperationRecord> audit) {}
}

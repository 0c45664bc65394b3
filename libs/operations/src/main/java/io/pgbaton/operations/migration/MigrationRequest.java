package io.pgbaton.operations.migration;

import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to begin, resume or reverse a {@link Migration}.
 *
 * @param file the cluster file for the target engine
 * @param report the decider's response; null until it has run the pre-flight checks
 */
public record MigrationRequest(
        String id,
        String author,
        Instant asked,
        ClusterSpec.Engine target,
        String file,
        boolean dryRun,
        @Nullable Report report)
        implements OperatorRequest {

    /** The result of the pre-flight checks. Any blocker refuses the request. */
    public record Report(List<String> blockers, List<String> warnings) {}

    public static Key<MigrationRequest> key(String cluster) {
        return new Key<>(Key.clusterPrefix(cluster) + "migration-request", MigrationRequest.class);
    }

    @Override
    public boolean waiting() {
        return report == null;
    }

    @Override
    public boolean hasEnded() {
        return report != null;
    }

    public MigrationRequest answered(Report result) {
        return new MigrationRequest(id, author, asked, target, file, dryRun, result);
    }
}

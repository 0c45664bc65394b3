package io.pgbaton.operations.audit;

import io.pgbaton.cluster.domain.AuditEntry;
import io.pgbaton.cluster.domain.AuditEntry.Result;
import io.pgbaton.cluster.domain.BackupRun;
import io.pgbaton.cluster.domain.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.OperatorRequest;
import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.cluster.domain.RunKind;
import io.pgbaton.cluster.domain.SiteActivationRequest;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes the current state of a request as an audit entry. */
final class RequestEntries {
    private RequestEntries() {}

    /** Returns the keys of the requests that are audited. */
    static List<Key<? extends OperatorRequest>> keys(String cluster) {
        List<Key<? extends OperatorRequest>> keys =
                new ArrayList<>(
                        List.of(
                                Key.switchover(cluster),
                                Key.failover(cluster),
                                Key.restart(cluster),
                                Key.siteTake(cluster)));
        for (RunKind kind : RunKind.values()) {
            keys.add(BackupKeys.run(cluster, kind));
        }
        return keys;
    }

    /**
     * Returns the entry, named after the request's key; empty for a dry run or a request that is
     * not audited.
     */
    static Optional<AuditEntry> of(Key<?> key, OperatorRequest request) {
        String operation = key.path().substring(key.path().lastIndexOf('/') + 1);
        return switch (request) {
            case SwitchoverRequest r when !r.dryRun() ->
                    entry(
                            operation,
                            r,
                            r.because(),
                            option("to", r.to()) + option("at", r.notBefore()),
                            r.state(),
                            r.reason());
            case ForcedFailoverRequest r when !r.dryRun() ->
                    entry(
                            operation,
                            r,
                            r.why(),
                            option("to", r.to())
                                    + option("fenced", r.fenced())
                                    + option("without", r.without()),
                            r.state(),
                            r.answer());
            case RestartRequest r when !r.dryRun() ->
                    entry(operation, r, null, option("node", r.node()), r.state(), r.answer());
            case BackupRun r ->
                    entry(
                            operation,
                            r,
                            null,
                            r.incremental() ? "incremental" : "",
                            r.state(),
                            r.answer());
            case SiteActivationRequest r when !r.dryRun() -> {
                SiteActivationRequest.Force force = r.force();
                yield entry(
                        operation,
                        r,
                        force == null ? null : force.reason(),
                        force == null ? "" : "force" + option("fenced", force.fenced()),
                        r.state(),
                        r.answer());
            }
            default -> Optional.empty();
        };
    }

    private static Optional<AuditEntry> entry(
            String operation,
            OperatorRequest request,
            @Nullable String reason,
            String options,
            Enum<?> state,
            @Nullable String detail) {
        Result result =
                switch (state.name()) {
                    case "ASKED", "RUNNING" -> Result.PENDING;
                    case "DONE" -> Result.SUCCEEDED;
                    case "REFUSED" -> Result.REFUSED;
                    case "CANCELLED" -> Result.CANCELED;
                    default -> Result.FAILED;
                };
        return Optional.of(
                AuditEntry.pending(
                                request.id(),
                                request.asked(),
                                operation,
                                request.author(),
                                reason,
                                options.strip())
                        .withResult(result, detail));
    }

    private static String option(String name, @Nullable Object value) {
        return value == null ? "" : " " + name + "=" + value;
    }
}

package io.pgbaton.gateway.status;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.operations.status.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The status of a cluster whose data in etcd cannot be read. It has no topology, nodes or pools,
 * and a critical alert gives the cause.
 */
public final class UnknownStatus {

    /** The maximum length of a cause, in characters. A parser's message can quote the value. */
    private static final int MAX_CAUSE = 400;

    private UnknownStatus() {}

    /** Returns why the status is unknown, or empty if it is known. */
    public static Optional<String> explanation(ClusterStatus status) {
        return status.alerts().stream()
                .filter(alert -> alert.alert().equals(AlertKind.STATUS_UNKNOWN.label()))
                .map(FiringAlert::text)
                .findFirst();
    }

    static FiringAlert alert(String cluster, RuntimeException failure, Instant since) {
        String cause =
                Objects.requireNonNullElse(failure.getMessage(), failure.toString())
                        .lines()
                        .findFirst()
                        .orElse("");
        return new FiringAlert(
                cluster,
                AlertKind.STATUS_UNKNOWN.label(),
                Severity.CRITICAL,
                "The status of %s is unknown: %s"
                        .formatted(
                                cluster, cause.substring(0, Math.min(cause.length(), MAX_CAUSE))),
                AlertKind.STATUS_UNKNOWN.runbook(),
                since);
    }

    static ClusterStatus of(FiringAlert cause, List<FiringAlert> otherAlerts, Instant now) {
        return new ClusterStatus(
                cause.subject(),
                now,
                true,
                null,
                null,
                false,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Stream.concat(Stream.of(cause), otherAlerts.stream()).toList(),
                List.of());
    }
}

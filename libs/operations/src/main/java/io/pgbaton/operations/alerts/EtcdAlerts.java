package io.pgbaton.operations.alerts;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.StoreMember;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Derives alerts about etcd itself from the status of its members. etcd accepts no writes in these
 * conditions, so the alerts cannot be stored like others and each reader computes them. Performs no
 * I/O.
 */
public final class EtcdAlerts {

    private EtcdAlerts() {}

    /**
     * Returns the most serious alert that applies to the etcd members, if any.
     *
     * @param since when the problem was first seen
     */
    public static Optional<FiringAlert> of(Collection<StoreMember> members, Instant since) {
        String corrupt = names(members, StoreMember::corrupt);
        if (!corrupt.isEmpty()) {
            return Optional.of(
                    alert(
                            AlertKind.ETCD_CORRUPT,
                            "etcd rejects all requests because the data of member %s is inconsistent with the other members, so no failover is possible; replace that member, then run etcdctl alarm disarm"
                                    .formatted(corrupt),
                            since));
        }
        String full = names(members, StoreMember::full);
        return full.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        alert(
                                AlertKind.ETCD_FULL,
                                "etcd rejects writes because member %s has exceeded its space quota, so no failover is possible and no other alerts are sent; run etcdctl compact, etcdctl defrag and etcdctl alarm disarm"
                                        .formatted(full),
                                since));
    }

    private static String names(Collection<StoreMember> members, Predicate<StoreMember> which) {
        return members.stream()
                .filter(which)
                .map(StoreMember::name)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static FiringAlert alert(AlertKind kind, String text, Instant since) {
        return new FiringAlert(
                "etcd", kind.label(), Severity.CRITICAL, text, kind.runbook(), since);
    }
}

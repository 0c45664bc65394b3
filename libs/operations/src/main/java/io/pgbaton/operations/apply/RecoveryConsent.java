package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Consent;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Versioned;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operator's consent to continue a cluster from its nodes' own records after etcd has lost data.
 * The operator gives it by typing the cluster's name after {@code --recover}.
 *
 * @param cluster the name as typed; null if no consent is given
 */
record RecoveryConsent(@Nullable String cluster) {

    /** Returns whether the cluster is to continue from the nodes' own records. */
    boolean recoveryRequested() {
        return cluster != null;
    }

    /** Returns a refusal if the consent names another cluster, or if etcd has lost nothing. */
    Optional<Refused> check(ClusterSpec spec, ClusterSnapshot snapshot) {
        if (cluster == null) {
            return Optional.empty();
        }
        if (!cluster.equals(spec.name())) {
            return refused(
                    "--recover names %s, but the file declares %s; nothing was changed"
                            .formatted(cluster, spec.name()));
        }
        boolean lost =
                snapshot.get(Key.topology(spec.name())).isEmpty()
                        || snapshot.get(Key.putBack(spec.name())).isPresent()
                        || snapshot.get(Key.refusal(spec.name()))
                                .filter(refusal -> refusedAsEtcdBehind(refusal.value()))
                                .isPresent();
        return lost
                ? Optional.empty()
                : refused(
                        "no coordinator has detected etcd data loss for %s, so there is nothing to recover; omit --recover"
                                .formatted(spec.name()));
    }

    private static Optional<Refused> refused(String reason) {
        return Optional.of(new Refused(reason, List.of()));
    }

    /** Returns whether the decider's refusal is because etcd is behind the nodes' records. */
    static boolean refusedAsEtcdBehind(Refusal refusal) {
        return refusal.veto().equals(Refusal.ETCD_BEHIND);
    }

    /** Returns the etcd change that stores the consent, if one is given. */
    Optional<Change<?>> consentChange(ClusterSnapshot snapshot, String author, Instant now) {
        if (cluster == null) {
            return Optional.empty();
        }
        Key<Consent> key = Key.consent(cluster);
        return Optional.of(Change.put(key, snapshot.get(key), new Consent(author, now)));
    }

    /**
     * Returns the highest epoch recorded in etcd, or null if no consent is given and the cluster is
     * treated as new.
     */
    @Nullable Epoch highestRecordedEpoch(ClusterSnapshot snapshot) {
        return cluster == null
                ? null
                : Stream.concat(
                                snapshot.get(Key.topology(cluster)).stream()
                                        .map(Versioned::value)
                                        .map(Topology::epoch),
                                snapshot
                                        .values(Key.epochsPrefix(cluster), EpochRecord.class)
                                        .stream()
                                        .map(EpochRecord::epoch))
                        .max(Comparator.naturalOrder())
                        .orElse(Epoch.NONE);
    }
}

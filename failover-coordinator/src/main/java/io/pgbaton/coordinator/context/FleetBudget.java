package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Limits how many clusters may fail over automatically within a short time
 * (docs/design/decisions/0042). If more primaries seem to fail at once, the cause is probably
 * pgbaton's own network. The count is updated in the etcd transactions that begin epochs, so
 * deciders on different hosts always share one count. Failovers that the loss of the same
 * Kubernetes node or zone explains do not count against each other (docs/design/decisions/0137).
 * Thread-safe.
 */
public final class FleetBudget {

    /**
     * The limits of the fleet budget.
     *
     * @param most the number of clusters that may always fail over; at least 1
     * @param percent the percentage of all declared clusters that may fail over, if that is more; 0
     *     to 100
     * @param window the period within which failovers are counted together
     */
    public record Limits(int most, int percent, Duration window) {

        /**
         * The default limits: three clusters or a tenth of all clusters, whichever is more, within
         * a minute.
         */
        public static final Limits DEFAULT = new Limits(3, 10, Duration.ofMinutes(1));

        public Limits {
            if (most < 1 || percent < 0 || percent > 100 || !window.isPositive()) {
                throw new IllegalArgumentException(
                        "invalid pgbaton.fleet settings: most must be at least 1, percent must be 0 to 100, and window must be positive");
            }
        }

        private int of(int clusters) {
            return Math.max(most, clusters * percent / 100);
        }
    }

    private final Limits limits;
    private final IntSupplier clusters;
    private final Supplier<Optional<Versioned<FleetLedger>>> ledger;
    private final Function<String, List<String>> placement;

    /**
     * @param clusters returns the number of declared clusters
     * @param ledger returns the recent failovers recorded in etcd; throws StoreUnavailable if they
     *     cannot be read
     */
    public FleetBudget(
            Limits limits,
            IntSupplier clusters,
            Supplier<Optional<Versioned<FleetLedger>>> ledger) {
        this(limits, clusters, ledger, _ -> List.of());
    }

    private FleetBudget(
            Limits limits,
            IntSupplier clusters,
            Supplier<Optional<Versioned<FleetLedger>>> ledger,
            Function<String, List<String>> placement) {
        this.limits = limits;
        this.clusters = clusters;
        this.ledger = ledger;
        this.placement = placement;
    }

    /**
     * Returns this budget for a cluster whose nodes' locations are known.
     *
     * @param domainsOfNode returns the failure domains of a node, without blocking
     */
    public FleetBudget withPlacement(Function<String, List<String>> domainsOfNode) {
        return new FleetBudget(limits, clusters, ledger, domainsOfNode);
    }

    /**
     * Describes a failover that would start now. Only a silent primary can be explained by a lost
     * host or zone: any other verdict means that its host has responded.
     */
    public FleetLedger.Entry failover(
            String cluster, String primary, Verdict verdict, Instant now) {
        return new FleetLedger.Entry(
                cluster,
                now,
                verdict instanceof Verdict.Silent ? placement.apply(primary) : List.of());
    }

    /** Returns why the fleet budget forbids this failover, or empty if it allows it. */
    public Optional<String> exceeded(FleetLedger.Entry failover) {
        int most = limits.of(clusters.getAsInt());
        SortedSet<String> others =
                value(ledger.get()).otherRecentClusters(failover, limits.window());
        return others.size() < most
                ? Optional.empty()
                : Optional.of(
                        "%d clusters started a failover within %d s (%s), and the limit is %d"
                                .formatted(
                                        others.size(),
                                        limits.window().toSeconds(),
                                        String.join(", ", others),
                                        most));
    }

    /**
     * Returns the etcd change that counts a failover of this cluster. The change commits only if no
     * other failover was counted in the meantime.
     */
    public Change<FleetLedger> countingChange(FleetLedger.Entry failover) {
        Optional<Versioned<FleetLedger>> before = ledger.get();
        FleetLedger next = value(before).withFailover(failover, limits.window());
        return before.map(known -> Change.replace(Key.fleet(), known, next))
                .orElseGet(() -> Change.create(Key.fleet(), next));
    }

    private static FleetLedger value(Optional<Versioned<FleetLedger>> stored) {
        return stored.map(Versioned::value).orElse(FleetLedger.EMPTY);
    }
}

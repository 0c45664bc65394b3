package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.finding.Findings;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Raises alerts about the health-monitors, pools and etcd of a standby site when their state
 * differs from the cluster file.
 */
public final class FollowerWatch {
    private final DeciderContext decider;
    private final RecoveryContext context;
    private final ComponentWatch componentWatch;
    private final LastingFindings lastingFindings;
    private final MisroutedPoolAlert pools;
    private final ObsoleteAlerts obsolete;

    /**
     * @param nanoTime a monotonic clock
     */
    public FollowerWatch(DeciderContext decider, RecoveryContext context, LongSupplier nanoTime) {
        this.decider = decider;
        this.context = context;
        this.componentWatch = new ComponentWatch(decider, context.spec(), nanoTime);
        this.lastingFindings = new LastingFindings(decider.store(), context, nanoTime);
        this.pools = new MisroutedPoolAlert(decider.cached(), context, nanoTime);
        this.obsolete = new ObsoleteAlerts(decider.store(), context);
    }

    /** Returns whether this class resolves the named alert once its cause is gone. */
    public static boolean ownsAlert(String alert) {
        return alert.equals(AlertKind.POOL_NOT_FOLLOWING.label())
                || Arrays.stream(Finding.Kind.values())
                        .anyMatch(kind -> kind.alert().label().equals(alert));
    }

    /** Returns the current findings about this site's components. */
    public List<Finding> findings(Topology followed) {
        return Findings.ofParts(
                context.spec(),
                followed,
                decider.evidence().snapshot(),
                componentWatch.snapshot(followed, false));
    }

    /** Raises alerts for the findings that persist, unless the last check was very recent. */
    public void check(Topology followed) {
        if (lastingFindings.due()) {
            obsolete.clear(followed);
            lastingFindings.update(followed.epoch(), findings(followed));
            pools.check(followed);
        }
    }
}

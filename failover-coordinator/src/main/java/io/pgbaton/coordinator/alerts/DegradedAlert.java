package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.recovery.RecoveryContext;

/**
 * Raises the alert {@code degraded} while the current quorum rule requires fewer acknowledgements
 * than the cluster file specifies, or a setting of the primary has bypassed it.
 */
public final class DegradedAlert {

    private final int configuredStandbys;
    private final Alert alert;

    public DegradedAlert(RecoveryContext context) {
        this.configuredStandbys = context.spec().durability().synchronousStandbys();
        this.alert = Alert.ofCluster(context, AlertKind.DEGRADED);
    }

    /** Raises or clears the alert. Call this method at every check of the current quorum rule. */
    public void check(Topology topology) {
        QuorumRule rule = topology.effectiveRule();
        if (rule.n() >= configuredStandbys) {
            alert.clear();
        } else if (topology.ruleWasEdited()) {
            alert.raise(
                    Severity.CRITICAL,
                    "synchronous_standby_names was changed outside pgbaton, which restores it; no automatic failover is possible until a standby has the commits of "
                            + rule.primary()
                            + ". To continue without standbys, apply durability.whenShort: degrade");
        } else if (topology.unconfirmed() != null) {
            alert.raise(
                    Severity.CRITICAL,
                    "replication is asynchronous, because synchronous_commit is off or local for the whole server on "
                            + rule.primary()
                            + "; set it to on, and lower it only for roles whose commits may be lost");
        } else if (rule.synchronous()) {
            alert.raise(
                    Severity.WARNING,
                    "commits wait for only %d of the %d synchronous standbys that the cluster file specifies"
                            .formatted(rule.n(), configuredStandbys));
        } else {
            alert.raise(
                    Severity.CRITICAL,
                    "replication is asynchronous (n = 0): new commits may exist only on "
                            + rule.primary()
                            + ", and can be lost if it fails");
        }
    }
}

package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.operations.alerts.EtcdAlerts;
import java.time.Duration;

/**
 * A difference between the cluster's current state and its declaration. A finding becomes an alert
 * if it persists.
 *
 * @param subject the name of the affected node, pool, vantage or cluster
 * @param critical whether writes are blocked, or the next failure would block them
 * @param text the cause and the remedy
 */
public record Finding(Kind kind, String subject, boolean critical, String text) {

    /** The alerts that findings can raise. Each has a heading with its name in refusals.md. */
    public enum Kind {
        NO_WRITES("no-writes", Duration.ofSeconds(4)),
        WRITES_UNPROVEN("writes-unproven", Duration.ofSeconds(10)),
        POOL_DOWN("pool-down", Duration.ofSeconds(5)),
        POOL_SHUT("pool-shut", Duration.ofSeconds(3)),
        POOL_PAUSED("pool-paused", Duration.ofSeconds(15)),
        MONITOR_MISSING("monitor-missing", Duration.ofSeconds(15)),
        MONITOR_OVERLOADED("monitor-overloaded", Duration.ofSeconds(15)),
        NODE_SLOW("node-slow", Duration.ofSeconds(10)),
        ETCD_MEMBER_MISSING("etcd-member-missing", Duration.ofSeconds(20)),
        ETCD_FULL(EtcdAlerts.FULL, Duration.ofSeconds(30)),
        ETCD_LEARNER("etcd-learner", Duration.ofSeconds(45)),
        STANDBY_MISSING("standby-missing", Duration.ofSeconds(30)),
        STANDBY_BEHIND("standby-behind", Duration.ofSeconds(45)),
        NO_SUCCESSOR("no-successor", Duration.ofSeconds(40)),
        NODE_NOT_SEEN("node-not-seen", Duration.ofSeconds(30)),
        CONFIGURATOR_MISSING("configurator-missing", Duration.ofSeconds(20)),
        KAFKA_AWAY("kafka-away", Duration.ofSeconds(30)),
        GATEWAY_MISSING("gateway-missing", Duration.ofSeconds(45)),
        COORDINATOR_MISSING("coordinator-missing", Duration.ofSeconds(45));

        private final String label;
        private final Duration patience;

        Kind(String label, Duration patience) {
            this.label = label;
            this.patience = patience;
        }

        /** Returns the alert's name. */
        public String label() {
            return label;
        }

        /**
         * Returns how long a finding must persist before its alert fires. Shorter problems are
         * normal during restarts and role changes.
         */
        public Duration firingDelay() {
            return patience;
        }

        /**
         * Returns how long a finding must be absent before its alert resolves, so that a flapping
         * condition raises only one alert.
         */
        public Duration resolveDelay() {
            return patience.dividedBy(2);
        }
    }

    static Finding critical(Kind kind, String subject, String text) {
        return new Finding(kind, subject, true, text);
    }

    static Finding warning(Kind kind, String subject, String text) {
        return new Finding(kind, subject, false, text);
    }
}

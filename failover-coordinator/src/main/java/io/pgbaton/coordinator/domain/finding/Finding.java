package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.domain.alert.AlertKind;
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

    /** The alerts that findings can raise. */
    public enum Kind {
        NO_WRITES(AlertKind.NO_WRITES, Duration.ofSeconds(4)),
        WRITES_UNPROVEN(AlertKind.WRITES_UNPROVEN, Duration.ofSeconds(10)),
        POOL_DOWN(AlertKind.POOL_DOWN, Duration.ofSeconds(5)),
        POOL_SHUT(AlertKind.POOL_SHUT, Duration.ofSeconds(3)),
        POOL_PAUSED(AlertKind.POOL_PAUSED, Duration.ofSeconds(15)),
        MONITOR_MISSING(AlertKind.MONITOR_MISSING, Duration.ofSeconds(15)),
        MONITOR_OVERLOADED(AlertKind.MONITOR_OVERLOADED, Duration.ofSeconds(15)),
        NODE_SLOW(AlertKind.NODE_SLOW, Duration.ofSeconds(10)),
        ETCD_MEMBER_MISSING(AlertKind.ETCD_MEMBER_MISSING, Duration.ofSeconds(20)),
        ETCD_FULL(AlertKind.ETCD_FULL, Duration.ofSeconds(30)),
        ETCD_LEARNER(AlertKind.ETCD_LEARNER, Duration.ofSeconds(45)),
        STANDBY_MISSING(AlertKind.STANDBY_MISSING, Duration.ofSeconds(30)),
        STANDBY_BEHIND(AlertKind.STANDBY_BEHIND, Duration.ofSeconds(45)),
        NO_SUCCESSOR(AlertKind.NO_SUCCESSOR, Duration.ofSeconds(40)),
        NODE_NOT_SEEN(AlertKind.NODE_NOT_SEEN, Duration.ofSeconds(30)),
        CONFIGURATOR_MISSING(AlertKind.CONFIGURATOR_MISSING, Duration.ofSeconds(20)),
        KAFKA_AWAY(AlertKind.KAFKA_AWAY, Duration.ofSeconds(30)),
        GATEWAY_MISSING(AlertKind.GATEWAY_MISSING, Duration.ofSeconds(45)),
        COORDINATOR_MISSING(AlertKind.COORDINATOR_MISSING, Duration.ofSeconds(45));

        private final AlertKind alert;
        private final Duration timeout;

        Kind(AlertKind alert, Duration timeout) {
            this.alert = alert;
            this.timeout = timeout;
        }

        public AlertKind alert() {
            return alert;
        }

        /**
         * Returns how long a finding must persist before its alert fires. Shorter problems are
         * normal during restarts and role changes.
         */
        public Duration firingDelay() {
            return timeout;
        }

        /**
         * Returns how long a finding must be absent before its alert resolves, so that a flapping
         * condition raises only one alert.
         */
        public Duration resolveDelay() {
            return timeout.dividedBy(2);
        }
    }

    static Finding critical(Kind kind, String subject, String text) {
        return new Finding(kind, subject, true, text);
    }

    static Finding warning(Kind kind, String subject, String text) {
        return new Finding(kind, subject, false, text);
    }
}

package io.pgbaton.events;

/** The Kafka topics, each keyed by the cluster's name. */
public enum Topic {
    /**
     * The health-monitors' observations: one record per node or pool, probe round and vantage. The
     * retention is short.
     */
    OBSERVATIONS("pgbaton.observations"),
    /**
     * Every new topology. The topic is compacted, so the latest topology of each cluster is always
     * retained.
     */
    TOPOLOGY("pgbaton.topology"),
    /**
     * Verdicts on the primary, failovers and switchovers with their phases, refusals, rejoins and
     * upgrades.
     */
    RECOVERY("pgbaton.recovery"),
    /** Changes to connection pools: paused, resumed, applied, failed and drifted. */
    POOLS("pgbaton.pools"),
    /** Alerts that start or stop firing. */
    ALERTS("pgbaton.alerts"),
    /** The results of backups, and of the restore drills that verify them. */
    BACKUPS("pgbaton.backups");

    private final String kafkaName;

    Topic(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** Returns the topic's name in Kafka. */
    public String kafkaName() {
        return kafkaName;
    }
}

package io.pgbaton.events;

import java.util.Arrays;

/** The event types, each with its CloudEvents {@code type}, Kafka topic and schema file. */
public enum EventType {
    NODE_OBSERVED(NodeObserved.class, Topic.OBSERVATIONS, "io.pgbaton.node.observed"),
    POOL_OBSERVED(PoolObserved.class, Topic.OBSERVATIONS, "io.pgbaton.pool.observed"),
    TOPOLOGY_CHANGED(TopologyChanged.class, Topic.TOPOLOGY, "io.pgbaton.topology.changed"),
    PRIMARY_JUDGED(PrimaryJudged.class, Topic.RECOVERY, "io.pgbaton.primary.judged"),
    RECOVERY_STARTED(RecoveryStarted.class, Topic.RECOVERY, "io.pgbaton.recovery.started"),
    RECOVERY_ADVANCED(RecoveryAdvanced.class, Topic.RECOVERY, "io.pgbaton.recovery.advanced"),
    RECOVERY_REFUSED(RecoveryRefused.class, Topic.RECOVERY, "io.pgbaton.recovery.refused"),
    RECOVERY_COMPLETED(RecoveryCompleted.class, Topic.RECOVERY, "io.pgbaton.recovery.completed"),
    RECOVERY_ABORTED(RecoveryAborted.class, Topic.RECOVERY, "io.pgbaton.recovery.aborted"),
    NODE_REJOINED(NodeRejoined.class, Topic.RECOVERY, "io.pgbaton.node.rejoined"),
    UPGRADE_ADVANCED(UpgradeAdvanced.class, Topic.RECOVERY, "io.pgbaton.upgrade.advanced"),
    POOL_PAUSED(PoolPaused.class, Topic.POOLS, "io.pgbaton.pool.paused"),
    POOL_RESUMED(PoolResumed.class, Topic.POOLS, "io.pgbaton.pool.resumed"),
    POOL_APPLIED(PoolApplied.class, Topic.POOLS, "io.pgbaton.pool.applied"),
    POOL_FAILED(PoolFailed.class, Topic.POOLS, "io.pgbaton.pool.failed"),
    POOL_DRIFTED(PoolDrifted.class, Topic.POOLS, "io.pgbaton.pool.drifted"),
    ALERT_OPENED(AlertOpened.class, Topic.ALERTS, "io.pgbaton.alert.opened"),
    ALERT_RESOLVED(AlertResolved.class, Topic.ALERTS, "io.pgbaton.alert.resolved"),
    BACKUP_COMPLETED(BackupCompleted.class, Topic.BACKUPS, "io.pgbaton.backup.completed"),
    BACKUP_FAILED(BackupFailed.class, Topic.BACKUPS, "io.pgbaton.backup.failed"),
    DRILL_COMPLETED(DrillCompleted.class, Topic.BACKUPS, "io.pgbaton.drill.completed"),
    DRILL_FAILED(DrillFailed.class, Topic.BACKUPS, "io.pgbaton.drill.failed"),
    OPERATION_RECORDED(OperationRecorded.class, Topic.RECOVERY, "io.pgbaton.operation.recorded");

    private final Class<? extends Event> record;
    private final Topic topic;
    private final String type;

    EventType(Class<? extends Event> record, Topic topic, String type) {
        this.record = record;
        this.topic = topic;
        this.type = type;
    }

    /** Returns the record class that carries the event's data. */
    public Class<? extends Event> record() {
        return record;
    }

    /** Returns the Kafka topic on which events of this type are published. */
    public Topic topic() {
        return topic;
    }

    /** Returns the CloudEvents {@code type} attribute. */
    public String type() {
        return type;
    }

    /**
     * Returns the CloudEvents {@code dataschema} attribute, which names a versioned schema that
     * ships in this module.
     */
    public String dataschema() {
        return "urn:pgbaton:schema:" + type + ":1";
    }

    /** Returns the schema's resource path in this module's jar. */
    public String schemaResource() {
        return "META-INF/pgbaton/schemas/" + type + ".v1.json";
    }

    /** Returns the type of an event. */
    public static EventType of(Event event) {
        return Arrays.stream(values())
                .filter(t -> t.record == event.getClass())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "no event type is defined for " + event.getClass()));
    }
}

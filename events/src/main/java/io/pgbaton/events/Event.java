package io.pgbaton.events;

/**
 * An event in one cluster. {@link EventType} gives the CloudEvents {@code type} of each record.
 * Adding a field is a compatible change; any other change requires a new type.
 */
public sealed interface Event
        permits NodeObserved,
                PoolObserved,
                TopologyChanged,
                PrimaryJudged,
                RecoveryStarted,
                RecoveryAdvanced,
                RecoveryRefused,
                RecoveryCompleted,
                RecoveryAborted,
                NodeRejoined,
                UpgradeAdvanced,
                PoolPaused,
                PoolResumed,
                PoolApplied,
                PoolFailed,
                PoolDrifted,
                AlertOpened,
                AlertResolved,
                BackupCompleted,
                BackupFailed,
                DrillCompleted,
                DrillFailed,
                OperationRecorded {

    /** Returns the cluster's name, which is also the Kafka key. */
    String cluster();

    /**
     * Returns the name of what the event is about, such as a node, a pool or the cluster itself.
     */
    String subject();
}

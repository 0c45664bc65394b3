package io.pgbaton.scheduler;

import io.pgbaton.cluster.access.EtcdSettings;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings of the backup-scheduler process. The backups themselves are configured in the cluster
 * file.
 */
@ConfigMapping(prefix = "pgbaton")
public interface SchedulerConfig {

    /**
     * Returns the name of this process in records and events. It must be unique among the
     * schedulers.
     */
    @WithDefault("scheduler-1")
    String instance();

    /**
     * Returns the only cluster that this scheduler reads from etcd; the default is all clusters.
     * Set this if its etcd user may not read the keys of other clusters.
     */
    Optional<String> onlyCluster();

    /** Returns whether events are written to a queue in etcd instead of Kafka. */
    @WithDefault("false")
    boolean eventsViaEtcd();

    /**
     * Returns whether a new cluster, or one whose repository has no backup, is backed up at once
     * instead of at the next scheduled time.
     */
    @WithDefault("false")
    boolean immediateFirstBackup();

    /**
     * Returns the most archived WAL that is read per second and cluster to detect corruption, in
     * uncompressed MB. With 0, no segment is downloaded, and only missing ones are detected.
     */
    @WithDefault("100")
    int walCheckRate();

    /** Returns the connection settings for etcd. */
    Etcd etcd();

    /** Returns the settings for restore drills. */
    Drill drill();

    /** Connection settings for etcd; see {@link #etcd}. */
    interface Etcd extends EtcdSettings {
        /**
         * Returns the {@code http://host:port} address of every etcd member, configured as a
         * comma-separated list.
         */
        @WithDefault("http://127.0.0.1:2379")
        List<String> endpoints();
    }

    /** Settings for restore drills; see {@link #drill}. */
    interface Drill {
        /**
         * Returns the directory in which a drill restores its copy. It needs free space for the
         * whole cluster. The copy is deleted when the drill ends.
         */
        @WithDefault("/var/tmp/pgbaton-drills")
        Path folder();
    }
}

package io.pgbaton.coordinator;

import io.pgbaton.cluster.access.EtcdSettings;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service's configuration, prefix {@code pgbaton}. */
@ConfigMapping(prefix = "pgbaton")
public interface CoordinatorConfig {

    /** The name of this process, unique among the coordinators. */
    @WithDefault("${hostname:coordinator}")
    String instance();

    /**
     * The address at which other services reach this process over HTTP. Defaults to the listening
     * address.
     */
    Optional<String> advertisedAddress();

    /**
     * The programs or whole commands that this process may run for cluster files, spelled as in
     * those files.
     */
    @WithDefault("ssh -o BatchMode=yes {host} restart")
    List<String> programs();

    /**
     * Whether the nodes are Kubernetes pods in the coordinator's namespace, each named after its
     * node. If so, the coordinator labels the pods for Services and restarts them.
     */
    @WithDefault("false")
    boolean pods();

    /** Like {@link #pods}, for the clusters that the operator creates in any namespace. */
    @WithDefault("false")
    boolean operatorPods();

    Etcd etcd();

    LeaseTimes lease();

    Steps step();

    Planned switchover();

    Fleet fleet();

    /** The connection to etcd, which stores every decision. */
    interface Etcd extends EtcdSettings {
        /** The URL of each etcd member, as {@code http://host:port}. */
        List<String> endpoints();
    }

    /** The timing of the decider's lease (I1). */
    interface LeaseTimes {
        /** The lease's time to live, in whole seconds. The lease is renewed six times per TTL. */
        @WithDefault("3s")
        Duration ttl();

        /** The time that must be left on the lease when a step ends. */
        @WithDefault("1s")
        Duration margin();
    }

    /** The timeouts of the steps of a recovery. */
    interface Steps {
        /** The timeout of one SQL statement on a node. */
        @WithDefault("800ms")
        Duration statement();

        /** The time allowed for a revoked standby to replay the WAL that it has received. */
        @WithDefault("2s")
        Duration drain();

        /** The time allowed for a requested promotion to become visible on the candidate. */
        @WithDefault("2s")
        Duration promote();

        /** The time that one attempt waits for the voters to acknowledge a marker. */
        @WithDefault("2s")
        Duration acknowledge();
    }

    /** The settings of a planned switchover. */
    interface Planned {
        /**
         * The time within which the candidate must be chosen. Otherwise the switchover is rolled
         * back to the old primary.
         */
        @WithDefault("2s")
        Duration deadline();
    }

    /**
     * The limit on automatic failovers across all clusters. Failovers beyond the limit wait for an
     * operator.
     */
    interface Fleet {
        /** The number of clusters that may fail over within the window. */
        @WithDefault("3")
        int most();

        /**
         * The percentage of all declared clusters that may fail over within the window, if that is
         * more than {@code most}.
         */
        @WithDefault("10")
        int percent();

        @WithDefault("60s")
        Duration window();
    }
}

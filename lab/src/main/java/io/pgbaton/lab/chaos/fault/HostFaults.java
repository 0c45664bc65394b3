package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.StoredTopologies;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Properties;

/** Faults that kill, freeze or disconnect whole database hosts. */
final class HostFaults {
    /** Slightly longer than {@code durability.shrinkAfter} in the lab's cluster file. */
    private static final Duration SHRINK_TIME = Duration.ofSeconds(13);

    private static final Duration DETECTION_TIME = Duration.ofSeconds(4);
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(90);

    private HostFaults() {}

    static Fault kill(ClusterRoles roles) {
        Lab lab = roles.lab();
        String node = roles.primary();
        return new Fault(node, List.of(node), () -> lab.kill(node), () -> lab.restart(node))
                .losing(node, true);
    }

    static Fault freeze(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        String node = roles.primary();
        return new Fault(node, List.of(node), () -> lab.freeze(node), () -> lab.thaw(node))
                .losing(node, outlastsDetection(planned));
    }

    static Fault vanish(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        String node = roles.primary();
        return new Fault(node, List.of(node), () -> lab.cut(node), () -> lab.heal(node))
                .losing(node, outlastsDetection(planned));
    }

    /** Returns a fault that disconnects the primary's region, or that of a standby. */
    static Fault region(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        String node =
                planned.chance(0.5)
                        ? roles.primary()
                        : roles.standbys().get(planned.oneOf(roles.standbys().size()));
        String region = LabClusterFile.region(lab, node);
        List<String> hosts = LabClusterFile.hostsIn(lab, region);
        return new Fault(
                        String.join(", ", hosts),
                        hosts.stream().filter(lab.plan().nodeNames()::contains).toList(),
                        () -> hosts.forEach(lab::cut),
                        () -> hosts.forEach(lab::heal))
                .losing("the region " + region, true);
    }

    /** A shorter silence tests a false alarm, so it must not be prolonged until a failover. */
    private static boolean outlastsDetection(PlannedFault planned) {
        return planned.lasts().compareTo(DETECTION_TIME) > 0;
    }

    /**
     * Returns a fault that kills a standby and then the primary, either soon after or once the
     * quorum rule has had time to shrink.
     */
    static Fault standbyFirst(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        String primary = roles.primary();
        String standby = roles.standbys().get(planned.oneOf(roles.standbys().size()));
        Duration between =
                planned.chance(0.25) ? SHRINK_TIME : Duration.ofMillis(100 + planned.oneOf(2000));
        return new Fault(
                        standby + ", " + primary + " " + between.toMillis() + " ms later",
                        List.of(standby, primary),
                        () -> {
                            lab.kill(standby);
                            pause(between);
                            if (between.equals(SHRINK_TIME)) {
                                roles.recordForecast().run();
                            }
                            lab.kill(primary);
                        },
                        () -> {
                            lab.restart(primary);
                            lab.restart(standby);
                        })
                .losing(primary, between.equals(SHRINK_TIME));
    }

    /**
     * Returns a fault that takes etcd's quorum away, and then kills and restarts the primary or all
     * nodes. Its injection fails unless the pool's clients can write again while etcd is still
     * down.
     */
    static Fault restartWithoutEtcd(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        Fault outage = ServiceFaults.etcd(planned, roles, 2);
        List<String> nodes =
                planned.chance(0.5) ? List.of(roles.primary()) : lab.plan().nodeNames();
        return new Fault(
                outage.target() + ", then " + String.join(", ", nodes),
                nodes,
                () -> {
                    StoredTopologies.await(lab);
                    outage.inject();
                    nodes.forEach(lab::kill);
                    nodes.forEach(lab::restart);
                    Await.until(
                            "a write through the pool while etcd is down",
                            RESTART_TIMEOUT,
                            Duration.ofMillis(200),
                            () -> poolAcceptsAWrite(lab));
                },
                outage::undo);
    }

    private static boolean poolAcceptsAWrite(Lab lab) {
        Properties timeout = new Properties();
        timeout.setProperty("socketTimeout", "5");
        try (Connection connection = lab.pgbouncer().connect(timeout);
                Statement statement = connection.createStatement()) {
            return statement.execute("SELECT pg_logical_emit_message(true, 'lab', '')");
        } catch (SQLException e) {
            return false;
        }
    }

    private static void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabFailure("interrupted in the middle of a fault", "Run it again.", e);
        }
    }
}

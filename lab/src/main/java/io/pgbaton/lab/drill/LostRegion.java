package io.pgbaton.lab.drill;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.distance.Region;
import java.util.List;

/**
 * Simulates the loss of a region, with its database node, etcd member and pgbaton services. The
 * clients, their pool and Kafka stay connected, because disconnected clients could measure nothing.
 */
public final class LostRegion {

    private static final List<String> SPARED_HOSTS = List.of("pgbouncer", "kafka", "gateway");

    private LostRegion() {}

    /** Disconnects all hosts in a node's region, the node itself last. */
    public static void cut(Lab lab, String node) {
        of(lab, node).forEach(lab::cut);
        lab.cut(node);
    }

    /** Reconnects all hosts in a node's region. */
    public static void heal(Lab lab, String node) {
        lab.heal(node);
        of(lab, node).forEach(lab::heal);
    }

    /** Returns the other affected hosts in a node's region. */
    private static List<String> of(Lab lab, String node) {
        return lab.hosts().stream()
                .filter(host -> !host.equals(node))
                .filter(host -> Region.of(host).equals(Region.of(node)))
                .filter(host -> SPARED_HOSTS.stream().noneMatch(host::startsWith))
                .toList();
    }
}

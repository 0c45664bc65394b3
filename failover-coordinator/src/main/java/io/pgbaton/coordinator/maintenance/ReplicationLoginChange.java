package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.recovery.ConninfoUpdate;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.operations.readiness.LoginAttempt;
import io.pgbaton.operations.readiness.ReplicationLoginProbe;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Makes streaming standbys use the replication role and password file of the cluster file, after
 * those have changed (docs/design/decisions/0135). A stream is interrupted only if the standby has
 * just logged in to the primary with the new values. Thread-safe.
 */
final class ReplicationLoginChange {
    private static final Logger LOG = Logger.getLogger(ReplicationLoginChange.class);

    private final ConninfoUpdate update = new ConninfoUpdate();

    /** The login that each standby is known to use. */
    private final Map<String, ClusterSpec.Replication> confirmed = new ConcurrentHashMap<>();

    /** Returns whether the standby may be using another login than that of the cluster file. */
    boolean isDue(ClusterSpec spec, String node) {
        return !spec.credentials().replication().equals(confirmed.get(node));
    }

    /** Changes the standby's login if necessary. If that is not possible now, it remains due. */
    void apply(NodeAccess access, Topology topology, String node) {
        ClusterSpec.Replication login = access.spec().credentials().replication();
        try {
            String found = readConninfo(access, node);
            if (Conninfo.withLogin(found, login).equals(found)
                    || (canLogIn(access, node, topology.primary())
                            && update.setLogin(access, node, topology))) {
                confirmed.put(node, login);
            }
        } catch (NodeException e) {
            LOG.debugf("replication login not checked node=%s cause=%s", node, e.getMessage());
        }
    }

    private static String readConninfo(NodeAccess access, String node) throws NodeException {
        try (Session session = access.openUnlocked(node)) {
            return session.query("show primary_conninfo", access.timing().step())
                    .singleText()
                    .stripTrailing();
        }
    }

    private static boolean canLogIn(NodeAccess access, String node, String primary) {
        LoginAttempt.Result result =
                new ReplicationLoginProbe(access.dialer(), access.spec(), access.routes())
                        .probeFrom(node, List.of(primary))
                        .getFirst()
                        .result();
        return result == LoginAttempt.Result.SUCCEEDED || result == LoginAttempt.Result.NO_REWIND;
    }
}

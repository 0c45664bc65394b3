package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ArchivePermit;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * Allows only the sealed primary to archive WAL, by giving it the {@linkplain ArchivePermit permit}
 * for its epoch.
 */
final class ArchiveGrant {

    private static final Logger LOG = Logger.getLogger(ArchiveGrant.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final RecoveryContext context;
    private final Alert alert;
    private volatile String granted = "";
    private final Timers timers = new Timers(System::nanoTime);

    ArchiveGrant(RecoveryContext context) {
        this.context = context;
        this.alert = Alert.ofCluster(context, AlertKind.ARCHIVE_NOT_GRANTED);
    }

    /** Returns whether the permit must be granted or checked again now. */
    boolean due(Topology topology) {
        return context.spec().backup() != null
                && (!granted.equals(value(topology)) || timers.isDue(this));
    }

    /**
     * Grants the archive permit to the primary of a sealed epoch. After a failure, the grant
     * remains due.
     */
    void grant(Promise ownPromise, Topology topology) {
        try {
            if (given(ownPromise, topology)) {
                granted = value(topology);
                timers.postpone(this, RETRY_INTERVAL);
                alert.clear();
            }
        } catch (NodeException e) {
            LOG.warnf(
                    "failed to enable WAL archiving node=%s cause=%s",
                    topology.primary(), e.getMessage());
            if (e.kind() == NodeException.Kind.SQL) {
                alert.raise(
                        Severity.CRITICAL,
                        topology.primary()
                                + " could not be permitted to archive WAL, and retains its WAL in the meantime: "
                                + e.getMessage()
                                + "; run grants-backup.sql on the primary");
            }
        }
    }

    private boolean given(Promise ownPromise, Topology topology) throws NodeException {
        ClusterSpec.Node node = context.spec().nodeOrThrow(topology.primary());
        ClusterSpec.Role role = context.spec().credentials().control();
        Login login = Login.readOnly(role, ControlSession.DATABASE);
        Duration step = context.timing().step();
        try (Session session = context.dialer().connect(node.address(), login, step)) {
            ArchivePermit permit = new ArchivePermit(session, step);
            String wanted = value(topology);
            if (permit.isWritten(wanted)) {
                return true;
            }
            context.guard().check(step);
            if (permit.tryLock().filter(promised -> !promised.forbids(ownPromise)).isEmpty()) {
                return false;
            }
            context.guard().check(step);
            permit.write(wanted);
            LOG.infof("WAL archiving enabled node=%s permit=%s", node.name(), wanted);
            return true;
        }
    }

    private static String value(Topology topology) {
        return ArchivePermit.of(topology.epoch(), topology.timeline());
    }
}

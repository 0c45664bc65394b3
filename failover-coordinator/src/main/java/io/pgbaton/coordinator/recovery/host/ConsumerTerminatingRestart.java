package io.pgbaton.coordinator.recovery.host;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Terminates a node's logical walsenders before restarting it. A server does not shut down until
 * their consumers have confirmed all of its WAL, which some consumers never do.
 *
 * @param role the control role
 * @param timeout the timeout of the login and of each statement
 */
public record ConsumerTerminatingRestart(
        NodeRestart restart, NodeDialer dialer, ClusterSpec.Role role, Duration timeout)
        implements NodeRestart {

    private static final Logger LOG = Logger.getLogger(ConsumerTerminatingRestart.class);

    private static final String CONSUMERS =
            " from pg_stat_activity where backend_type = 'walsender' and datid is not null";

    @Override
    public Optional<String> unavailableReason() {
        return restart.unavailableReason();
    }

    @Override
    public Duration maxDuration() {
        return restart.maxDuration();
    }

    @Override
    public boolean replacesPod() {
        return restart.replacesPod();
    }

    @Override
    public Optional<String> run(ClusterSpec.Node node) {
        Login login = Login.readOnly(role, ControlSession.DATABASE);
        try (Session session = dialer.connect(node.address(), login, timeout)) {
            String superuser = "usesysid in (select oid from pg_roles where rolsuper)";
            session.query(
                    "select pg_terminate_backend(pid)" + CONSUMERS + " and not " + superuser,
                    timeout);
            // An earlier release's grants.sql lacks the function.
            if (!session.query("select pid" + CONSUMERS + " and " + superuser, timeout).isEmpty()) {
                session.query("select pgbaton.terminate_consumers()", timeout);
            }
        } catch (NodeException e) {
            LOG.infof(
                    "logical walsenders not terminated before the restart node=%s cause=%s",
                    node.name(), e.getMessage());
        }
        return restart.run(node);
    }
}

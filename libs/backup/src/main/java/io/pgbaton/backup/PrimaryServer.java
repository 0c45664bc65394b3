package io.pgbaton.backup;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;

/**
 * The primary's address, and the data and socket directories that it reports for its own host. A
 * backup tool needs these to copy it.
 *
 * @param system the database system identifier, which copies of the database share
 * @param control the role that is allowed to copy the server
 */
public record PrimaryServer(
        String node,
        String host,
        int port,
        String data,
        String sockets,
        String system,
        ClusterSpec.Role control) {

    private static final String PLACES =
            """
            select current_setting('data_directory') as data,
                   btrim(split_part(current_setting('unix_socket_directories'), ',', 1)) as sockets,
                   (select system_identifier::text from pg_control_system()) as system,
                   pg_is_in_recovery() as standby
            """;

    /**
     * Queries the primary for its directories and system identifier.
     *
     * @throws BackupException if the node does not respond or is a standby
     */
    public static PrimaryServer query(
            NodeDialer dialer, ClusterSpec spec, String node, Duration timeout) {
        ClusterSpec.Node declared = spec.nodeOrThrow(node);
        try (Session session = dialer.connect(declared.address(), login(spec), timeout)) {
            Rows rows = session.query(PLACES, timeout);
            if (rows.isTrue(0, "standby")) {
                throw new BackupException(
                        node + " is now a standby; the backup must be repeated on the new primary");
            }
            return new PrimaryServer(
                    node,
                    declared.host(),
                    declared.port(),
                    rows.text(0, "data"),
                    rows.text(0, "sockets"),
                    rows.text(0, "system"),
                    spec.credentials().control());
        } catch (NodeException e) {
            throw new BackupException("cannot query the primary: " + e.getMessage(), e);
        }
    }

    /** Returns the control role's login for queries that do not take the node's lock. */
    public static Login login(ClusterSpec spec) {
        ClusterSpec.Role control = spec.credentials().control();
        return Login.readOnly(control, ControlSession.DATABASE);
    }
}

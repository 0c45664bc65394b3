package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.HostState;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SmallDisk;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** Faults that kill or stall PostgreSQL's processes while the host stays up. */
final class PostgresFaults {
    private static final Duration ORPHAN_EXIT_TIMEOUT = Duration.ofMillis(500);

    /**
     * The bytes left free on a full disk: too few to extend a table, but enough for files other
     * than data.
     */
    private static final long FREE_BYTES_WHEN_FULL = 8 << 10;

    private static final int SEGMENTS = 4;
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

    private PostgresFaults() {}

    static Fault backend(ClusterRoles roles) {
        PostgresServer primary = roles.lab().node(roles.primary());
        return new Fault(
                "a backend of " + primary.name(),
                List.of(primary.name()),
                () -> Commands.run("kill", "-KILL", Long.toString(clientBackend(primary))),
                () -> {});
    }

    /**
     * Returns a fault that kills and restarts the postmaster. In half of the cases {@code node
     * prepare} runs before the restart.
     */
    static Fault postmaster(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        String node = roles.primary();
        boolean prepared = planned.chance(0.5);
        return new Fault(
                node
                        + (prepared
                                ? ", restarted with node prepare"
                                : ", restarted without node prepare"),
                List.of(node),
                () -> {
                    lab.signal(node, "KILL");
                    endOrphans(lab, node);
                    if (prepared) {
                        lab.restart(node);
                    } else {
                        startOnce(lab, node);
                    }
                },
                () -> {
                    if (lab.state(node) == HostState.DOWN && !prepared) {
                        lab.restart(node);
                    }
                });
    }

    /**
     * Returns a fault that prevents data files from growing. In half of the cases there is also no
     * space for the next WAL segment, so PostgreSQL panics and cannot start until space is freed.
     */
    static Fault diskFull(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        PostgresServer primary = lab.node(roles.primary());
        SmallDisk disk = SmallDisk.of(lab, primary.name());
        boolean deadly = planned.chance(0.5);
        return new Fault(
                primary.name() + (deadly ? ", no space for WAL" : ", no space for data"),
                List.of(primary.name()),
                () -> {
                    disk.fill(deadly ? 0 : FREE_BYTES_WHEN_FULL);
                    if (deadly) {
                        switchSegments(primary);
                    }
                },
                () -> {
                    disk.free();
                    awaitEndOrService(lab, primary);
                    if (lab.state(primary.name()) == HostState.DOWN) {
                        lab.restart(primary.name());
                    }
                });
    }

    /**
     * Waits until the node has either exited or accepts queries again. After a PANIC, the
     * postmaster gives its children 5 s and attempts crash recovery. Only if that fails does it
     * exit, so that a supervisor would restart it.
     */
    private static void awaitEndOrService(Lab lab, PostgresServer node) {
        Await.until(
                node.name() + " to exit or to accept queries again",
                EXIT_TIMEOUT,
                () -> lab.state(node.name()) == HostState.DOWN || serves(node));
    }

    private static boolean serves(PostgresServer node) {
        try {
            node.asSuperuser("SELECT 1;\n");
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    /** Uses up the preallocated WAL segments. The server may crash in the process. */
    private static void switchSegments(PostgresServer primary) {
        try {
            for (int i = 0; i < SEGMENTS; i++) {
                primary.asSuperuser("SELECT pg_logical_emit_message(false, 'lab', '');\n");
                primary.asSuperuser("SELECT pg_switch_wal();\n");
            }
        } catch (LabFailure e) {
            // The crash is the purpose of this fault.
        }
    }

    static Fault replayPaused(PlannedFault planned, ClusterRoles roles) {
        List<String> standbys = roles.standbys();
        PostgresServer standby = roles.lab().node(standbys.get(planned.oneOf(standbys.size())));
        return Fault.of(standby.name(), () -> pause(standby), () -> resume(standby));
    }

    /**
     * Pauses replay. The round's other fault may be causing this node's promotion, during which
     * PostgreSQL refuses to pause [T7]; that error is ignored.
     */
    private static void pause(PostgresServer standby) {
        standby.asSuperuser(
                "DO $$BEGIN PERFORM pg_wal_replay_pause();"
                        + " EXCEPTION WHEN object_not_in_prerequisite_state THEN NULL; END$$;\n");
    }

    /** Resumes replay, unless the node has since been promoted or is down. */
    private static void resume(PostgresServer standby) {
        try {
            standby.asSuperuser("SELECT pg_wal_replay_resume() WHERE pg_is_in_recovery();\n");
        } catch (LabFailure e) {
            // The node is down, and a restart resumes replay anyway.
        }
    }

    /**
     * Waits for the backends to exit after the postmaster's death, and kills any that remain, as a
     * supervisor would.
     */
    private static void endOrphans(Lab lab, String node) {
        try {
            Await.until(
                    "the end of " + node,
                    ORPHAN_EXIT_TIMEOUT,
                    () -> lab.state(node) == HostState.DOWN);
        } catch (LabFailure e) {
            lab.kill(node);
        }
    }

    /**
     * Makes one attempt to start the node, as a supervisor would. It is not an error if the node is
     * stopped again meanwhile.
     */
    private static void startOnce(Lab lab, String node) {
        try {
            lab.start(node);
        } catch (LabFailure e) {
            // The node is restarted when the fault is removed.
        }
    }

    private static long clientBackend(PostgresServer primary) {
        try (Connection connection = primary.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT pid FROM pg_stat_activity WHERE usename = '"
                                        + Role.APP.user()
                                        + "' ORDER BY backend_start LIMIT 1")) {
            if (!row.next()) {
                throw new LabFailure(
                        "no client is connected to " + primary.name(),
                        "Check that the client load is running.");
            }
            return row.getLong(1);
        } catch (SQLException e) {
            throw new LabFailure(
                    "cannot find a backend of " + primary.name() + ": " + e.getMessage(),
                    "See its log.",
                    e);
        }
    }
}

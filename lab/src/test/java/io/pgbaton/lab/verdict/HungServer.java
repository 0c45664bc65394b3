package io.pgbaton.lab.verdict;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.fault.StoppedProcess;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates a partly hung server by suspending its postmaster and WAL senders. Existing sessions
 * still get responses, but new connections hang and the standbys receive no WAL.
 */
final class HungServer {

    private final Lab lab;
    private final PostgresServer server;
    private final List<StoppedProcess> walsenders = new ArrayList<>();

    HungServer(Lab lab, PostgresServer server) {
        this.lab = lab;
        this.server = server;
    }

    void hang() {
        List<Long> found = new ArrayList<>();
        try (Connection connection = server.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet pids =
                        statement.executeQuery(
                                "select pid from pg_stat_activity where backend_type = 'walsender'")) {
            lab.signal(server.name(), "STOP");
            while (pids.next()) {
                found.add(pids.getLong(1));
            }
        } catch (SQLException e) {
            throw new LabFailure("cannot ask " + server.name(), "Does it run?", e);
        }
        found.forEach(pid -> walsenders.add(StoppedProcess.of(pid)));
    }

    /** Resumes the suspended processes, except those that have been terminated meanwhile. */
    void resume() {
        walsenders.forEach(StoppedProcess::close);
        lab.signal(server.name(), "CONT");
    }
}

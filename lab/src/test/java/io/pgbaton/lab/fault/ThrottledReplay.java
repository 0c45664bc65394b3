package io.pgbaton.lab.fault;

import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.server.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Gives a standby's startup process so little time that its replay lags, but keeps advancing.
 * Closing this object ends that.
 */
public final class ThrottledReplay implements AutoCloseable {

    /**
     * The shell signals without starting a process, so the startup process runs only very briefly.
     */
    private static final String SCRIPT =
            """
            while kill -STOP "$0"; do
                read -r -t 0.2; (($? > 128)) || break
                kill -CONT "$0"
                read -r -t 0.0003
            done
            kill -CONT "$0"
            """;

    private final Process throttle;

    public ThrottledReplay(PostgresServer standby) {
        String pid =
                ControlQuery.value(
                        standby, "select pid from pg_stat_activity where backend_type = 'startup'");
        try {
            throttle =
                    new ProcessBuilder("chrt", "--fifo", "90", "bash", "-c", SCRIPT, pid)
                            .inheritIO()
                            .redirectInput(ProcessBuilder.Redirect.PIPE)
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        throttle.getOutputStream().close();
        throttle.onExit().join();
    }
}

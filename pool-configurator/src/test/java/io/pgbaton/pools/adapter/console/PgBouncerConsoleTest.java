package io.pgbaton.pools.adapter.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PgBouncerConsoleTest {

    /**
     * Otherwise the missing admin rights would be noticed only during a failover, while clients are
     * waiting.
     */
    @Test
    void shouldReportImmediatelyThatItsUserLacksAdminRights() {
        // Given
        PgBouncerConsole console = console("admin access needed");

        // When, Then
        assertThatThrownBy(console::databases)
                .hasMessageContaining(
                        "pgbaton has read-only access to the console; add it to admin_users");
    }

    @Test
    void shouldProceedWithAUserWhoHasAdminRights() throws Exception {
        assertThat(console("database pgbouncer is not paused").databases()).isEmpty();
    }

    /**
     * Returns a console whose PgBouncer answers the no-op {@code RESUME} command with the given
     * error.
     */
    private static PgBouncerConsole console(String answer) {
        return new PgBouncerConsole(
                new NodeAddress("rw", "10.0.0.21", 6432),
                new Login(new Role("pgbaton", Path.of("m")), "pgbouncer", "a test", false),
                (address, login, timeout) -> new Console(answer),
                Duration.ofSeconds(1),
                () -> {});
    }

    private record Console(String answer) implements Session {

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            if (sql.startsWith("RESUME")) {
                throw new NodeException(NodeException.Kind.SQL, "08P01", answer);
            }
            return new Rows(
                    List.of("name"),
                    sql.equals("SHOW VERSION") ? List.of(List.of("PgBouncer 1.25.2")) : List.of());
        }

        @Override
        public void onClosed(Runnable action) {}

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public int backendPid() {
            return 1;
        }

        @Override
        public void abort() {}

        @Override
        public void close() {}
    }
}

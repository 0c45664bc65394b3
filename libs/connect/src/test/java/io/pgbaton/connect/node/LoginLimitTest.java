package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each login begins the next one before it ends, so all of them are in progress at once. */
class LoginLimitTest {

    private static final Login LOGIN =
            new Login(new Role("c", Path.of("c")), "postgres", "test", false);

    private final Deque<String> waiting = new ArrayDeque<>();
    private final List<String> begun = new ArrayList<>();
    private final NodeDialer dialer =
            new LoginLimit(Duration.ZERO)
                    .limiting((address, login, timeout) -> {
                        begun.add(address.node());
                        if (!waiting.isEmpty()) {
                            connectNext();
                        }
                        throw new NodeException(NodeException.Kind.REFUSED, null, "refused");
                    });

    @Test
    void shouldAllowTwoLoginsToOneHost() {
        // Given
        waiting.addAll(List.of("pg1", "pg1", "pg1"));

        // When, Then
        assertThatThrownBy(this::connectNext).hasMessageContaining("too many other logins");
        assertThat(begun).containsExactly("pg1", "pg1");
    }

    @Test
    void shouldAllowFourLoginsInAll() {
        // Given
        waiting.addAll(List.of("pg1", "pg2", "pg3", "pg4", "pg5"));

        // When, Then
        assertThatThrownBy(this::connectNext).hasMessageContaining("too many other logins");
        assertThat(begun).containsExactly("pg1", "pg2", "pg3", "pg4");
    }

    @Test
    void shouldEndTheTurnOfALoginThatFails() {
        // When, Then
        for (int login = 0; login < 10; login++) {
            waiting.add("pg1");
            assertThatThrownBy(this::connectNext).hasMessage("refused");
        }
    }

    private void connectNext() throws NodeException {
        String node = waiting.remove();
        dialer.connect(new NodeAddress(node, node, 5432), LOGIN, Duration.ofSeconds(1)).close();
    }
}

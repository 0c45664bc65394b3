package io.pgbaton.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnidentifiedBackoffTest {

    private static final NodeAddress PG1 = new NodeAddress("pg1", "127.0.0.11", 5432);
    private static final Login LOGIN =
            new Login(new Role("pgbaton_monitor", Path.of("/secret")), "postgres", "test", false);
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private long now;
    private int logins;
    private boolean primary;
    private Kind failure = Kind.UNIDENTIFIED;
    private String identities = "before the restart";
    private final NodeDialer dialer =
            new UnidentifiedBackoff(
                    (_, _, _) -> {
                        logins++;
                        throw new NodeException(failure, null, "the login failed");
                    },
                    () -> identities,
                    _ -> primary,
                    () -> now);

    @Test
    void shouldReportEveryProbeButLogInRarely() {
        // When
        List<Kind> minute = probe(240);

        // Then
        assertThat(minute).containsOnly(Kind.UNIDENTIFIED);
        assertThat(logins).isBetween(15, 35);
    }

    @Test
    void shouldLogInAtOnceWhenTheIdentitiesChange() {
        // Given
        probe(240);
        failure = Kind.REFUSED;

        // When
        identities = "after the restart";

        // Then
        assertThat(probe(1)).containsExactly(Kind.REFUSED);
    }

    @Test
    void shouldNeverDelayALoginAfterAnotherError() {
        // Given
        probe(240);
        failure = Kind.REFUSED;
        probe(16);
        logins = 0;

        // When
        List<Kind> outcomes = probe(10);

        // Then
        assertThat(outcomes).containsOnly(Kind.REFUSED);
        assertThat(logins).isEqualTo(10);
    }

    @Test
    void shouldNeverRepeatAnErrorOfThePrimary() {
        // Given
        probe(240);
        logins = 0;

        // When
        primary = true;
        probe(10);

        // Then
        assertThat(logins).isEqualTo(10);
    }

    private List<Kind> probe(int times) {
        return Stream.generate(
                        () -> {
                            now += INTERVAL.toNanos();
                            return catchThrowableOfType(
                                            NodeException.class,
                                            () -> dialer.connect(PG1, LOGIN, INTERVAL))
                                    .kind();
                        })
                .limit(times)
                .toList();
    }
}

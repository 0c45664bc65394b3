package io.pgbaton.lab.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.pcp.Backend;
import io.pgbaton.connect.pcp.DetachInfo;
import io.pgbaton.connect.pcp.Pcp;
import io.pgbaton.connect.pcp.PcpFailure;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Verifies the pool-configurator's assumptions about pgpool-II against a real instance. */
@SuppressWarnings("NullAway.Init")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PgpoolFactsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The backend numbers in the lab's pgpool.conf. */
    private static final int PG1 = 1;

    private static final int PG2 = 3;

    private static Lab lab;

    @BeforeAll
    static void start() {
        lab = Lab.builder().nodes(2).with(Extra.PGPOOL).start();
        awaitPcp();
    }

    @AfterAll
    static void end() {
        lab.close();
    }

    @Test
    @Order(1)
    void shouldNumberItsNodesAsPgpoolConfDoes() {
        // When
        Optional<List<Backend>> backends = ask(pcp -> pcp.settings().backends());

        // Then
        assertThat(backends.orElseThrow()).extracting(Backend::id).containsExactly(PG1, PG2);
        assertThat(ask(Pcp::primary)).contains(OptionalInt.of(PG1));
    }

    @Test
    @Order(2)
    void shouldRecognizeANodeThatAnOperatorDetached() {
        // Given: some time has passed, because nodes that go down in the second in which pgpool-II
        // selects its primary are not attributed to an operator
        Instant leads = Instant.now();
        Await.until(
                "pgpool to have led for a while",
                TIMEOUT,
                () -> Instant.now().isAfter(leads.plusSeconds(3)));

        // When
        lab.pgpool().order("pcp_detach_node", lab.node("pg2"));

        // Then
        Await.until("pg2 to be out", TIMEOUT, () -> departures().containsKey(PG2));
        assertThat(departures().get(PG2)).matches(gone -> gone.isManual(true));
        lab.pgpool().order("pcp_attach_node", lab.node("pg2"));
        Await.until("pg2 to be back", TIMEOUT, () -> departures().isEmpty());
    }

    @Test
    @Order(3)
    void shouldRecognizeNodesDetachedWithThePrimaryAndRejectARepeatedCommand() throws SQLException {
        // Given
        try (Connection connection = lab.node("pg2").connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement()) {
            statement.execute("select pg_promote()");
        }

        // When
        lead();

        // Then
        Await.until(
                "pgpool to write to pg2",
                TIMEOUT,
                () -> ask(Pcp::primary).equals(Optional.of(OptionalInt.of(PG2))));
        Await.until("pg1 to be out", TIMEOUT, () -> departures().containsKey(PG1));
        assertThat(departures().get(PG1)).matches(gone -> !gone.isManual(true));
        assertThat(lead()).isEqualTo(PcpFailure.Kind.REFUSED);
    }

    private static Map<Integer, DetachInfo> departures() {
        return ask(pcp -> pcp.detachments(List.of(PG1, PG2), false)).orElse(Map.of());
    }

    /**
     * Requests that pgpool-II make pg2 its primary, and returns the kind of failure, or null on
     * success. Waits for PCP first, which is unavailable for a second after each request.
     */
    private static PcpFailure.@Nullable Kind lead() {
        awaitPcp();
        @Nullable PcpFailure failure =
                catchThrowableOfType(
                        PcpFailure.class,
                        () -> {
                            try (Pcp pcp = open()) {
                                pcp.setPrimary(PG2);
                            }
                        });
        return failure == null ? null : failure.kind();
    }

    private static void awaitPcp() {
        Await.until("PCP to answer", TIMEOUT, () -> ask(Pcp::settings).isPresent());
    }

    private static <T> Optional<T> ask(Question<T> question) {
        try (Pcp pcp = open()) {
            return Optional.of(question.put(pcp));
        } catch (PcpFailure e) {
            return Optional.empty();
        }
    }

    private static Pcp open() throws PcpFailure {
        return Pcp.open(
                new NodeAddress("pgpool", lab.pgpool().address(), 9898),
                new ClusterSpec.Role(
                        Role.CONTROL.user(), lab.pgpool().secrets().file(Role.CONTROL)),
                Duration.ofSeconds(10));
    }

    /** A PCP query to run against pgpool-II. */
    @FunctionalInterface
    private interface Question<T> {
        T put(Pcp pcp) throws PcpFailure;
    }
}

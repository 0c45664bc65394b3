package io.pgbaton.lab.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests H7: the recovery of a candidate that was killed in the middle of its promotion [T10]. The
 * tests can block a promotion at that point only on timeline 1, so the test that leaves the cluster
 * on timeline 1 runs first.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-rejoin")
class MidPromotionIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ACKNOWLEDGED = 3;
    private static final OrdersTable ORDERS = new OrdersTable("orders_before");

    @RegisterExtension
    private static final AdoptedLab CLUSTER =
            new AdoptedLab(lab -> lab.withoutPools(3).newestPostgres());

    @Test
    @Order(2)
    void shouldPromoteACandidateKilledInMidPromotionOnceItIsBack()
            throws IOException, SQLException {
        // Given
        Topology before = CLUSTER.topology();
        PostgresServer primary = CLUSTER.lab().node(before.primary());
        ORDERS.createOn(primary);
        ORDERS.insert(primary, ACKNOWLEDGED);

        // When
        String candidate = killCandidateInMidPromotion(before);
        CLUSTER.lab().restart(candidate);
        awaitNextEpoch(before);

        // Then
        Topology after = CLUSTER.topology();
        assertThat(after.primary()).isEqualTo(candidate);
        assertThat(log(candidate)).contains("was killed during its promotion");
        assertThat(ORDERS.rowsOn(CLUSTER.lab().node(candidate))).isEqualTo(ACKNOWLEDGED);
        CLUSTER.lab().restart(primary.name());
        Health.await(CLUSTER.lab());
        assertThat(CLUSTER.topology().epoch()).isEqualTo(after.epoch());
    }

    /**
     * The candidate can no longer be promoted or revoked, and the quorum rule needs both standbys.
     * The old primary is therefore re-adopted, and the candidate is recloned from it.
     */
    @Test
    @Order(1)
    void shouldRecloneACandidateKilledInMidPromotionAndRestartedUnchanged() throws IOException {
        // Given
        LabAdoption.reapply(
                CLUSTER.lab(),
                text ->
                        text.replace("synchronousStandbys: 1", "synchronousStandbys: 2")
                                + "  rejoin: { reclone: automatic }\n");
        Await.until("a rule of two", TIMEOUT, () -> CLUSTER.topology().rule().n() == 2);
        Health.await(CLUSTER.lab());
        Topology before = CLUSTER.topology();

        // When
        String candidate = killCandidateInMidPromotion(before);
        CLUSTER.lab().start(candidate);
        CLUSTER.lab().restart(before.primary());
        awaitNextEpoch(before);

        // Then
        assertThat(CLUSTER.topology().primary()).isEqualTo(before.primary());
        assertThat(log(candidate)).contains("keeps its previous data");
        Health.await(CLUSTER.lab());
        LabAdoption.reapply(CLUSTER.lab(), UnaryOperator.identity());
    }

    /**
     * Kills the primary, then kills the candidate's host after standby.signal is removed and before
     * the timeline switch. Returns the candidate's name.
     */
    private static String killCandidateInMidPromotion(Topology before) throws IOException {
        List<String> standbys = List.copyOf(before.rule().voters());
        for (String standby : standbys) {
            Commands.run("mkfifo", "--mode=666", historyOfTheFirstTimeline(standby).toString());
        }
        CLUSTER.lab().kill(before.primary());
        Await.until(
                "a promotion to begin",
                TIMEOUT,
                () -> standbys.stream().anyMatch(MidPromotionIT::promoting));
        String candidate =
                standbys.stream().filter(MidPromotionIT::promoting).findFirst().orElseThrow();
        CLUSTER.lab().kill(candidate);
        for (String standby : standbys) {
            Files.delete(historyOfTheFirstTimeline(standby));
        }
        return candidate;
    }

    private static void awaitNextEpoch(Topology before) {
        Await.until(
                "the next epoch",
                TIMEOUT,
                () -> CLUSTER.topology().epoch().compareTo(before.epoch()) > 0);
    }

    private static String log(String node) throws IOException {
        return Files.readString(CLUSTER.lab().run().log(node));
    }

    /**
     * Returns the path of the history file of timeline 1, which normally does not exist. PostgreSQL
     * opens it between removing standby.signal and switching timelines, so a named pipe at this
     * path blocks the promotion there.
     */
    private static Path historyOfTheFirstTimeline(String node) {
        return data(node).resolve("pg_wal/00000001.history");
    }

    private static boolean promoting(String node) {
        return !Files.exists(data(node).resolve("standby.signal"));
    }

    private static Path data(String node) {
        return CLUSTER.lab().run().of(node).resolve("data");
    }
}

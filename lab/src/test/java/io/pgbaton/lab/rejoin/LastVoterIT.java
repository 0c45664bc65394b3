package io.pgbaton.lab.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.load.LoadClient;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the loss of one standby and then the primary. The last node could serve no clients until
 * another node is back.
 */
class LastVoterIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    /**
     * Restores the default cluster file. The other classes that share this lab expect a longer
     * shrinkAfter and no automatic reclone.
     */
    @AfterEach
    void declareAsUsual() {
        LabAdoption.reapply(CLUSTER.lab(), UnaryOperator.identity());
    }

    @Test
    void shouldWaitForThePrimaryInsteadOfPromotingTheLastVoter() {
        // Given
        LabAdoption.reapply(
                CLUSTER.lab(), text -> text.replace("shrinkAfter: 10s", "shrinkAfter: 1s"));
        Topology before = CLUSTER.topology();
        String down = before.rule().voters().last();
        try (LoadClient load = CLUSTER.load()) {
            loseStandby(down, load);

            // When
            CLUSTER.lab().kill(before.primary());
            CLUSTER.awaitStatus("waiting-for-primary", "start " + before.primary() + " or " + down);
            CLUSTER.lab().restart(before.primary());

            // Then
            CLUSTER.assertWritesGoOn(load, before.primary());
            assertThat(CLUSTER.topology().epoch()).isEqualTo(before.epoch());
        }
        CLUSTER.lab().start(down);
        Health.await(CLUSTER.lab());
    }

    /** H5: the old primary is the only node that can acknowledge the new epoch's marker. */
    @Test
    void shouldSealThePromotionOfTheLastVoterOnceTheOldPrimaryFollowsIt() {
        // Given
        LabAdoption.reapply(
                CLUSTER.lab(),
                text ->
                        text.replace("blockAfter:", "waitForPrimary: 2s, blockAfter:")
                                        .replace("shrinkAfter: 10s", "shrinkAfter: 1s")
                                + "  rejoin: { reclone: automatic }\n");
        Topology before = CLUSTER.topology();
        List<String> standbys = List.copyOf(before.rule().voters());
        try (LoadClient load = CLUSTER.load()) {
            loseStandby(standbys.getLast(), load);

            // When
            CLUSTER.lab().kill(before.primary());
            Await.until("the last voter to be promoted", TIMEOUT, LastVoterIT::sealing);
            long sealed = CLUSTER.topology().epoch().number();
            CLUSTER.lab().restart(before.primary());
            Await.until("the seal", TIMEOUT, () -> CLUSTER.topology().epoch().number() > sealed);

            // Then
            assertThat(CLUSTER.topology().primary()).isEqualTo(standbys.getFirst());
            CLUSTER.assertWritesGoOn(load, standbys.getFirst());
        }
        CLUSTER.lab().start(standbys.getLast());
        Health.await(CLUSTER.lab());
    }

    private static void loseStandby(String node, LoadClient load) {
        CLUSTER.awaitWrites(load);
        CLUSTER.lab().kill(node);
        Await.until(
                "the rule to shrink",
                TIMEOUT,
                () ->
                        CLUSTER.topology().pending() == null
                                && CLUSTER.topology().rule().voters().size() == 1);
    }

    private static boolean sealing() {
        return CLUSTER.etcd()
                .get(Key.recovery(LabClusterFile.CLUSTER))
                .filter(journal -> journal.phase() == RecoveryPhase.SEALING)
                .isPresent();
    }
}

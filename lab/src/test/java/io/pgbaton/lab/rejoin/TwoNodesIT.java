package io.pgbaton.lab.rejoin;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.fault.LostVolume;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.load.LoadClient;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a cluster of two nodes, in which every failover needs the old primary as its standby. */
@Tag("long-rejoin")
class TwoNodesIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    @RegisterExtension
    private static final AdoptedLab CLUSTER = new AdoptedLab(lab -> lab.nodes(2));

    @Test
    void shouldRecoverFromTheLossOfThePrimarysVolume() {
        // Given
        Lab lab = CLUSTER.lab();
        LabAdoption.reapply(
                lab,
                text ->
                        text.replace("blockAfter:", "waitForPrimary: 10s, blockAfter:")
                                + "  rejoin: { reclone: automatic }\n");
        Topology before = CLUSTER.topology();
        CLUSTER.awaitStatus("writes wait until it is back; after 10s");

        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);

            // When
            lab.kill(before.primary());
            LostVolume.deleteData(lab, before.primary());
            lab.restart(before.primary());

            // Then
            Await.until(
                    "the failover",
                    TIMEOUT,
                    () -> !CLUSTER.topology().primary().equals(before.primary()));
            Health.await(lab);
            CLUSTER.assertWritesGoOn(load, before.rule().voters().first());
        }
    }
}

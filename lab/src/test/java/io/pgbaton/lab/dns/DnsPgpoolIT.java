package io.pgbaton.lab.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.DnsServer.Mode;
import io.pgbaton.lab.server.ServiceKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a DNS outage in which PgBouncer connects to pgpool-II by host name, and pgpool-II connects
 * to the nodes by host name.
 */
@Tag("long-dns")
class DnsPgpoolIT {
    @RegisterExtension
    static final AdoptedLab CLUSTER =
            new AdoptedLab(builder ->
                    builder.names()
                            .with(Extra.PGPOOL)
                            .with(Extra.PGBOUNCER_VIA_PGPOOL)
                            .etcd(1)
                            .coordinators(1)
                            .configurators(1)
                            .jvmOption(
                                    ServiceKind.FAILOVER_COORDINATOR,
                                    "-Dpgbaton.switchover.deadline=5s"));

    @Test
    void shouldSwitchOverAndFailOverWhileDnsIsSilent() {
        // Given
        Lab lab = CLUSTER.lab();
        NamedCluster named = new NamedCluster(CLUSTER);
        named.awaitRoutes();
        String first = CLUSTER.topology().primary();
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);
            lab.dns().set(Mode.SILENT);

            // When
            LabAdoption.cli(lab, "switchover");
            Health.await(lab);
            CLUSTER.awaitWrites(load);
            String second = CLUSTER.topology().primary();
            lab.kill(second);
            named.awaitPrimaryOtherThan(second);

            // Then
            assertThat(second).isNotEqualTo(first);
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
    }
}

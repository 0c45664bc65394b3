package io.pgbaton.cli.status;

import static io.pgbaton.cli.CommandConsole.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.operations.status.MonitorReport;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StatusWaitTest {

    private static final String PRIMARY = "127.0.0.12:5432";

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aClusterThatIsWell() {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", NOW))
                .put(Key.topology("orders"), Samples.topology())
                .put(Key.decider("orders"), new Member("fc-1", "127.0.0.61:8082", NOW))
                .put(Key.pool("orders", "rw"), new AppliedPool(new Epoch(2), PRIMARY, "pc", NOW));
        monitors(true);
    }

    @Test
    void shouldKeepWaitingThroughAnEtcdOutageAndARecovery() {
        // Given
        console.store.put(Key.recovery("orders"), Samples.journal(RecoveryPhase.PROMOTING));
        console.store.away(true);
        console.whileWaiting =
                () -> {
                    console.store.away(false);
                    console.whileWaiting = () -> console.store.delete(Key.recovery("orders"));
                };

        // When
        int exit = console.run("status", "--wait", "5s");

        // Then
        assertThat(console.err()).isEmpty();
        assertThat(exit).isZero();
        assertThat(console.out()).startsWith("pg2 is the primary").doesNotContain("RECOVERY");
    }

    @Test
    void shouldFailIfEtcdStaysUnreachable() {
        // Given
        console.store.away(true);

        // When
        int exit = console.run("status", "--wait", "2s");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("etcd has no quorum");
    }

    @Test
    void shouldNotReportAnUnobservedPoolAsHealthy() {
        // Given
        monitors(false);

        // When, then
        assertNotWell("pool rw: unknown");
    }

    @Test
    void shouldNotReportAPoolAsHealthyIfItIsAnEpochBehind() {
        // Given
        console.store.put(
                Key.pool("orders", "rw"), new AppliedPool(Epoch.FIRST, PRIMARY, "pc", NOW));

        // When, then
        assertNotWell("pool rw is not routed to the current primary yet");
    }

    @Test
    void shouldNotReportNodesAsHealthyIfAVantageDoesNotSeeThem() {
        // Given
        console.store.delete(Key.monitor("c", "hm"));

        // When, then
        assertNotWell(
                "node pg3 (standby): streaming (2/3 vantages)",
                "no health-monitor is running at vantage c");
    }

    @Test
    void shouldNotReportAClusterAsHealthyIfItWouldNotFailOver() {
        // Given
        console.store.put(
                Key.hold("orders"), new Hold(Hold.Kind.OPERATOR, "ann", "new disks", NOW, null));
        console.store.delete(Key.decider("orders"));

        // When, then
        assertNotWell(
                "automatic failovers are on hold: new disks", "No failover-coordinator is running");
    }

    private void assertNotWell(String... reasons) {
        assertThat(console.run("status", "--wait", "2s")).isEqualTo(1);
        assertThat(console.err())
                .startsWith("pgbaton: cluster orders is not healthy:\n")
                .contains(reasons);
    }

    private void monitors(boolean seePool) {
        for (String vantage : List.of("a", "b", "c")) {
            String address = vantage + ":8081";
            List<PoolObserved> pools =
                    seePool ? List.of(Samples.pool(vantage, PRIMARY, List.of())) : List.of();
            console.store.put(Key.monitor(vantage, "hm"), new Member("hm", address, NOW));
            console.monitors.put(
                    address,
                    new MonitorReport(
                            List.of(
                                    Samples.answered(vantage, "pg1", Samples.standby()),
                                    Samples.answered(vantage, "pg2", Samples.primary()),
                                    Samples.answered(vantage, "pg3", Samples.standby())),
                            pools,
                            null));
        }
    }
}

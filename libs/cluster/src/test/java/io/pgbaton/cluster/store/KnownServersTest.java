package io.pgbaton.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KnownServersTest {

    private static final ClusterSpec BEFORE = ClusterFiles.orders("pg%d", "10.0.0.%d", "");
    private static final ClusterSpec MOVED = ClusterFiles.orders("pg%d", "10.9.0.%d", "");
    private static final Identities IDENTITIES =
            KnownServers.atDeclaredAddresses(BEFORE, Instant.EPOCH);

    @Test
    void I16_shouldKeepTheIdentifiedAddressesWhenTheFileChanges() {
        // When
        KnownServers known =
                Objects.requireNonNull(KnownServers.of(MOVED, IDENTITIES, topology("pg1")));

        // Then
        assertThat(known.effective()).isEqualTo(BEFORE);
    }

    @Test
    void shouldIgnoreTheIdentitiesOfTheOtherSideOfAMajorUpgrade() {
        assertThat(
                        KnownServers.of(
                                ClusterFiles.orders("pg%d-18", "10.0.0.%d", ""),
                                IDENTITIES,
                                topology("pg1-18")))
                .isNull();
    }

    @Test
    void I16_shouldDistinguishTwoStandbysThatStartedInTheSameMicrosecond() {
        // Given
        ServerInstance pg2 = new ServerInstance(100, "10.0.0.2 5432", "10.0.0.2", "b");
        ServerInstance pg3 = new ServerInstance(100, "10.0.0.3 5432", "10.0.0.3", "c");
        ServerInstance pg2AtPg3 = new ServerInstance(100, "10.0.0.3 5432", "10.0.0.3", "b");
        Identities one = IDENTITIES.with("pg2", identity(pg2));
        Identities both = one.with("pg3", identity(pg3));

        // When, then
        for (Identities identities : List.of(one, both)) {
            KnownServers known = new KnownServers(BEFORE, identities, topology("pg1"));
            assertThat(known.rejectionReason("pg3", standby(pg3))).isEmpty();
            assertThat(known.rejectionReason("pg3", standby(pg2AtPg3))).contains("it is node pg2");
        }
    }

    @Test
    void shouldKeepWhatAServerReportedOutOfThePoolsSql() {
        // Given
        ServerInstance server = new ServerInstance(1, "10.0.0.1' or true --\n[pgbouncer]", "", "");

        // When, then
        assertThat(new PrimaryCheck(server, 10, false).sql())
                .contains("= '10.0.0.1 or true pgbouncer' and", "= '0000000A'")
                .doesNotContain("\n", "synchronous_standby_names");
    }

    private static NodeIdentity identity(ServerInstance server) {
        return new NodeIdentity(server.peer(), 5432, server, "same address", Instant.EPOCH);
    }

    private static ServerFacts standby(ServerInstance server) {
        return new ServerFacts(server, "7", true, 0, false, Epoch.FIRST);
    }

    private static Topology topology(String primary) {
        QuorumRule rule = new QuorumRule(Epoch.FIRST, primary, new TreeSet<>(List.of("pg2")), 1);
        return new Topology(Epoch.FIRST, primary, rule, null, 1, Instant.EPOCH, "");
    }
}

package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.KnownServers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IdentifyingDialerTest {

    private static final Duration STEP = Duration.ofSeconds(1);
    private static final ClusterSpec SPEC = ClusterFiles.orders("pg%d", "pg%d.example", "");
    private static final NodeAddress PG2 = SPEC.nodeOrThrow("pg2").address();
    private static final Login LOGIN = Login.readOnly(SPEC.credentials().control(), "postgres");

    private final List<Session> opened = new ArrayList<>();
    private final List<String> changed = new ArrayList<>();
    private final List<String> pinged = new ArrayList<>();
    private @Nullable KnownServers known = known();
    private String started = "100";
    private String peer = "10.0.0.2";

    private final NodeDialer dialer =
            new IdentifyingDialer(new Servers(), () -> known, changed::add);

    @Test
    void shouldAcceptTheRecordedServerAndItsRestartAtTheSameAddress() throws NodeException {
        // When
        dialer.connect(PG2, LOGIN, STEP);
        started = "200";
        dialer.connect(PG2, LOGIN, STEP);

        // Then
        assertThat(opened).hasSize(2).allMatch(Session::isOpen);
        assertThat(changed).containsExactly("pg2");
    }

    /** Behind network address translation, two servers can report the same socket address. */
    @Test
    void I16_shouldCloseTheSessionToAnotherServerAndPingOnlyTheIdentifiedOne()
            throws NodeException {
        // Given
        dialer.connect(PG2, LOGIN, STEP);
        started = "200";
        peer = "10.9.9.9";

        // When, then
        assertThatThrownBy(() -> dialer.connect(PG2, LOGIN, STEP))
                .isInstanceOfSatisfying(
                        NodeException.class,
                        e -> assertThat(e.kind()).isEqualTo(NodeException.Kind.UNIDENTIFIED));
        assertThat(opened.getLast().isOpen()).isFalse();
        dialer.ping(PG2, LOGIN, STEP);
        assertThat(pinged).containsExactly("10.0.0.2");
    }

    @Test
    void I16_shouldRefuseANewNodeUntilItIsRecorded() {
        started = "300";
        assertThatThrownBy(() -> dialer.connect(SPEC.nodeOrThrow("pg3").address(), LOGIN, STEP))
                .hasMessageContaining("has not been identified yet");
    }

    @Test
    void shouldCheckNothingWithoutIdentitiesOrForAnUndeclaredName() throws NodeException {
        // When
        peer = "10.9.9.9";
        started = "200";
        dialer.connect(new NodeAddress("pg2-18", "pg2.example", 5433), LOGIN, STEP);
        known = null;
        dialer.connect(PG2, LOGIN, STEP);

        // Then
        assertThat(opened).hasSize(2).allMatch(Session::isOpen);
    }

    private static KnownServers known() {
        ServerInstance server = new ServerInstance(100, "172.17.0.2 5432", "10.0.0.2", "");
        Identities identities =
                new Identities(
                        "7",
                        Map.of(
                                "pg2",
                                new NodeIdentity("pg2.example", 5432, server, "", Instant.EPOCH)));
        QuorumRule rule = new QuorumRule(Epoch.FIRST, "pg1", new TreeSet<>(List.of("pg2")), 1);
        return new KnownServers(
                SPEC,
                identities,
                new Topology(Epoch.FIRST, "pg1", rule, null, 1, Instant.EPOCH, ""));
    }

    private final class Servers implements NodeDialer {

        @Override
        public Session connect(NodeAddress address, Login login, Duration timeout) {
            Session session =
                    new FakeSession() {
                        @Override
                        public Rows query(String sql, Duration limit) {
                            return new Rows(
                                    List.of(
                                            "started",
                                            "socket",
                                            "start_token",
                                            "system",
                                            "timeline",
                                            "waits",
                                            "promised"),
                                    List.of(
                                            Arrays.<@Nullable String>asList(
                                                    started,
                                                    "172.17.0.2 5432",
                                                    "",
                                                    "7",
                                                    "",
                                                    "t",
                                                    "1")));
                        }

                        @Override
                        public String peerAddress() {
                            return peer;
                        }
                    };
            opened.add(session);
            return session;
        }

        @Override
        public void ping(NodeAddress address, Login login, Duration timeout) {
            pinged.add(address.host());
        }
    }
}

package io.pgbaton.operations.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

class AccessCheckTest {

    private static final String POOL =
            "  pools: [{ name: rw, type: pgbouncer, admin: \"10.0.0.9:6432\", databases: [orders], fragment: /f, credentials: { user: b, passwordFile: /p } }]\n";
    private static final String FILE = ClusterFiles.text(3, "pg%d", "10.0.0.%d", POOL);
    private static final String TYPOS =
            FILE.replace("user: m,", "user: typo,").replace("10.0.0.9", "10.0.0.99");

    @Test
    void shouldRefuseALoginAndAPoolAddressThatFailWhileTheOldOnesWork() {
        // When
        ServerReport report =
                check(
                        TYPOS,
                        (address, login) ->
                                !login.role().user().equals("typo")
                                        || address.host().equals("10.0.0.9"));

        // Then
        assertThat(report.objections())
                .satisfiesExactly(
                        first ->
                                assertThat(first)
                                        .startsWith(
                                                "spec.credentials.monitor: the new value fails"),
                        second ->
                                assertThat(second)
                                        .startsWith("the address of pool rw: the new value fails"));
    }

    @Test
    void shouldOnlyNoteWhatCannotBeCheckedFromThisHost() {
        // When
        ServerReport report = check(TYPOS, (_, _) -> false);

        // Then
        assertThat(report.objections()).isEmpty();
        assertThat(report.notes())
                .hasSize(3)
                .allMatch(note -> note.contains("could not be checked"));
    }

    @Test
    void shouldRefuseARoleThatOnlyOneStandbyRejects() {
        // When
        ServerReport report =
                check(
                        FILE.replace("user: m,", "user: other,"),
                        (address, login) ->
                                !login.role().user().equals("other")
                                        || !address.node().equals("pg3"));

        // Then
        assertThat(report.objections())
                .singleElement()
                .asString()
                .contains("spec.credentials.monitor: the new value fails", "pg3");
    }

    @Test
    void shouldRefuseUsersThatThePoolRejects() {
        // When
        ServerReport report =
                check(
                        FILE.replace("user: m,", "user: other,")
                                .replace("user: b,", "user: other,"),
                        (address, login) ->
                                !login.role().user().equals("other")
                                        || !address.node().equals("rw"));

        // Then
        assertThat(report.objections())
                .map(objection -> objection.substring(0, objection.indexOf(':')))
                .containsExactly(
                        "the credentials of pool rw", "spec.credentials.monitor through pool rw");
    }

    @Test
    void shouldAcceptNewValuesThatWork() {
        assertThat(check(TYPOS, (_, _) -> true)).isEqualTo(ServerReport.NONE);
    }

    private static ServerReport check(String yaml, BiPredicate<NodeAddress, Login> works) {
        ClusterSpec before = ClusterSpecReader.read(FILE, "before");
        NodeDialer dialer =
                (address, login, _) -> {
                    if (!works.test(address, login)) {
                        throw new NodeException(
                                NodeException.Kind.REJECTED, null, address + " refuses");
                    }
                    return new FakeSession() {
                        @Override
                        public Rows query(String sql, Duration timeout) {
                            assertThat(sql).contains("has_parameter_privilege");
                            return new Rows(List.of("missing"), List.of());
                        }
                    };
                };
        return new AccessCheck(
                        before,
                        ClusterSpecReader.read(yaml, "next"),
                        before.nodes().stream().map(ClusterSpec.Node::address).toList())
                .run(dialer, ServerReport.NONE);
    }
}

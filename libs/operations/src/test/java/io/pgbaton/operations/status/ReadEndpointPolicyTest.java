package io.pgbaton.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.Reads;
import io.pgbaton.operations.status.ClusterStatus.NodeLine;
import io.pgbaton.operations.status.NodeCondition.Kind;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadEndpointPolicyTest {

    private static final NodeLine PRIMARY = node("pg1", NodeRole.PRIMARY, Kind.WRITABLE, "", null);
    private static final NodeLine GOOD = node("pg2", NodeRole.STANDBY, Kind.STREAMING, "", 1.0);
    private static final NodeLine BEHIND = node("pg2", NodeRole.STANDBY, Kind.STREAMING, "", 11.0);

    @ParameterizedTest
    @CsvSource({
        "STANDBY, STREAMING, '', 10.0, ''",
        "STANDBY, STREAMING, ', restart pending', 0.0, ''",
        "STANDBY, STREAMING, '', 10.1, 'it is 10.1 s behind; reads.maxLag in the cluster file allows 10s'",
        "STANDBY, STREAMING, '', , its replication lag is unknown",
        "STANDBY, NOT_STREAMING, '', 0.0, it does not stream from the primary: not streaming",
        "STANDBY, DOWN, ' (3/3 vantages)', , it does not stream from the primary: down (3/3 vantages)",
        "OLD_PRIMARY, FENCED, '', 0.0, 'it is not a standby; its role is old primary'"
    })
    void shouldRouteToStandbysThatKeepUp(
            NodeRole role, Kind kind, String details, @Nullable Double lag, String objection) {
        // Given
        NodeLine node = node("pg2", role, kind, details, lag);

        // When
        String reported = door(Reads.WhenNone.PRIMARY, false, PRIMARY, node).objection(node);

        // Then
        assertThat(reported == null ? "" : reported).isEqualTo(objection);
    }

    @Test
    void shouldRouteToThePrimaryOnlyIfConfiguredAndNoStandbyIsUsable() {
        assertThat(door(Reads.WhenNone.PRIMARY, false, PRIMARY, BEHIND).objection(PRIMARY))
                .isNull();
        assertThat(door(Reads.WhenNone.PRIMARY, false, PRIMARY, GOOD).objection(PRIMARY))
                .endsWith("a standby is available for reads");
        assertThat(door(Reads.WhenNone.REFUSE, false, PRIMARY, BEHIND).objection(PRIMARY))
                .contains("whenNone");
    }

    /** An old primary may show data that the cluster never committed. */
    @Test
    void shouldNotRouteToAPrimaryThatIsBeingReplacedOrUnresponsive() {
        assertThat(door(Reads.WhenNone.PRIMARY, true, PRIMARY, BEHIND).objection(PRIMARY))
                .isEqualTo("a failover or switchover is in progress");
        NodeLine silent =
                new NodeLine(
                        "pg1",
                        "-",
                        NodeRole.PRIMARY,
                        "-",
                        new NodeCondition(Kind.SILENT, ""),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null);
        assertThat(door(Reads.WhenNone.PRIMARY, false, silent, BEHIND).objection(silent))
                .endsWith("silent");
    }

    private static ReadEndpointPolicy door(
            Reads.WhenNone whenNone, boolean moving, NodeLine... nodes) {
        return new ReadEndpointPolicy(
                List.of(nodes), new Reads(Duration.ofSeconds(10), whenNone), moving);
    }

    private static NodeLine node(
            String name, NodeRole role, Kind kind, String details, @Nullable Double lag) {
        return new NodeLine(
                name,
                "10.0.0.1:5432",
                role,
                "eu",
                new NodeCondition(kind, details),
                1,
                0L,
                lag,
                1L,
                null,
                null,
                null);
    }
}

package io.pgbaton.gateway.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.NodeState;
import io.pgbaton.operations.status.ClusterStatus.NodeLine;
import io.pgbaton.operations.status.NodeCondition;
import io.pgbaton.operations.status.NodeCondition.Kind;
import io.pgbaton.operations.status.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class NodeChecksTest {
    private static final Map<String, NodeState> STATES =
            Map.of("pg2", standby("0/200", "0/100"), "pg3", standby("0/300", "0/300"));
    private static final NodeChecks STABLE = new NodeChecks(List.of(), STATES, false);

    @ParameterizedTest
    @EnumSource(Kind.class)
    void shouldPassOnlyAPrimaryThatAcceptsWrites(Kind kind) {
        assertThat(STABLE.primary(line("pg1", NodeRole.PRIMARY, kind, null)).isEmpty())
                .isEqualTo(kind == Kind.WRITABLE || kind == Kind.WRITES_WAIT);
    }

    @Test
    void shouldFailThePrimaryWhileItIsBeingReplaced() {
        NodeChecks changing = new NodeChecks(List.of(), STATES, true);
        NodeLine primary = line("pg1", NodeRole.PRIMARY, Kind.WRITABLE, null);

        assertThat(changing.primary(primary)).isPresent();
        assertThat(changing.readOnly(primary, OptionalLong.empty())).isPresent();
    }

    @Test
    void shouldRouteNothingToAnOldPrimary() {
        NodeLine old = line("pg1", NodeRole.OLD_PRIMARY, Kind.STRAY_WRITABLE, null);

        assertThat(STABLE.primary(old)).isPresent();
        assertThat(STABLE.readOnly(old, OptionalLong.empty())).isPresent();
        assertThat(STABLE.health(old)).isEmpty();
    }

    @Test
    void shouldFailAStandbyThatIsDown() {
        assertThat(
                        STABLE.replica(
                                line("pg2", NodeRole.STANDBY, Kind.DOWN, null),
                                OptionalLong.empty()))
                .contains("the state of pg2 is: down");
    }

    @Test
    void shouldCountWalThatIsNotReceivedOrNotReplayed() {
        NodeLine standby = line("pg2", NodeRole.STANDBY, Kind.STREAMING, 10L);

        assertThat(STABLE.replica(standby, OptionalLong.of(266))).isEmpty();
        assertThat(STABLE.replica(standby, OptionalLong.of(265))).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"DOWN, 512, true", "DOWN, 511, false", "UNKNOWN, 9999, false"})
    void shouldCompareWithTheOtherStandbysOnlyIfThePrimaryHasFailed(
            Kind primary, long limit, boolean passes) {
        NodeLine standby = line("pg2", NodeRole.STANDBY, Kind.NOT_STREAMING, null);
        NodeChecks checks =
                new NodeChecks(
                        List.of(line("pg1", NodeRole.PRIMARY, primary, null), standby),
                        STATES,
                        false);

        assertThat(checks.replica(standby, OptionalLong.of(limit)).isEmpty()).isEqualTo(passes);
        assertThat(checks.replica(standby, OptionalLong.empty())).isEmpty();
    }

    private static NodeLine line(String node, NodeRole role, Kind kind, @Nullable Long lag) {
        return new NodeLine(
                node,
                "-",
                role,
                "-",
                new NodeCondition(kind, ""),
                kind == Kind.DOWN ? null : 1,
                lag,
                null,
                null,
                null,
                null,
                null);
    }

    private static NodeState standby(String received, String replayed) {
        return new NodeState(
                true, 1, null, received, replayed, false, false, "", null, "1", 170005, List.of(),
                null, List.of(), Map.of(), null, false, null, null, null);
    }
}

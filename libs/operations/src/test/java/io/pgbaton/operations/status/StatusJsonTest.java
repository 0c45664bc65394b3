package io.pgbaton.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The command reads the states back from the gateway's JSON. */
class StatusJsonTest {

    @ParameterizedTest
    @EnumSource
    void shouldParseANodesState(NodeCondition.Kind kind) {
        NodeCondition state = new NodeCondition(kind, " (2/3 vantages)");
        assertThat(Json.read(Json.write(state), NodeCondition.class)).isEqualTo(state);
    }

    @ParameterizedTest
    @EnumSource
    void shouldParseAPoolsState(PoolCondition.Kind kind) {
        PoolCondition state = new PoolCondition(kind, ": orders");
        assertThat(Json.read(Json.write(state), PoolCondition.class)).isEqualTo(state);
    }
}

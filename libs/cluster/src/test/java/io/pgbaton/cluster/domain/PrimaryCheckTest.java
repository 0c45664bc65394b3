package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrimaryCheckTest {

    @Test
    void shouldCompareTheTimelineInHexadecimalAsInAWalFileName() {
        // When, Then
        assertThat(new PrimaryCheck(null, 26, false).sql()).contains("= '0000001A'");
    }

    @Test
    void shouldRequireSynchronousReplicationOnlyIfThePrimaryAlwaysHasIt() {
        // When, Then
        assertThat(new PrimaryCheck(null, 1, true).sql()).contains("synchronous_standby_names");
        assertThat(new PrimaryCheck(null, 1, false).sql())
                .doesNotContain("synchronous_standby_names");
    }

    @Test
    void shouldNotLetAServersAddressEndTheStringOrTheLine() {
        // Given
        ServerInstance server = new ServerInstance(100, "2001:db8::1 5432';\n--\\", "", "");

        // When
        String sql = new PrimaryCheck(server, 1, true).sql();

        // Then
        assertThat(sql)
                .contains(ServerInstance.STARTED_SQL + " = 100 then true")
                .contains(ServerInstance.SOCKET_SQL + " = '2001:db8::1 5432' and ")
                .hasLineCount(1);
    }
}

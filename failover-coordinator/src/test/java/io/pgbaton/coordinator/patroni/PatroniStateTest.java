package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PatroniStateTest {

    private final PatroniKeys patroni = new PatroniKeys();

    @Test
    void shouldReadLeaderAndMembers() {
        // When
        PatroniState state = patroni.state();

        // Then
        assertThat(state.leader()).isEqualTo("pg1");
        assertThat(state.members()).containsOnlyKeys("pg1", "pg2", "pg3");
        assertThat(member("pg2").node())
                .isEqualTo(new ClusterSpec.Node("pg2", "10.0.0.2", 5432, "default", 100, true));
        assertThat(member("pg2").api()).hasToString("http://10.0.0.2:8008");
        assertThat(state.move()).isNull();
        assertThat(state.paused()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"nofailover\":true}", "{\"failover_priority\":0}"})
    void shouldKnowWhichMembersMayNotBecomeLeader(String tags) {
        // Given
        patroni.member("pg3", "replica", "streaming", ",\"tags\":" + tags);

        // When, Then
        assertThat(member("pg3").candidate()).isFalse();
    }

    @Test
    void shouldKnowWhichStandbysAcknowledgeCommits() {
        // When, Then
        assertThat(patroni.state().rule(new Epoch(2), "pg1").orElseThrow())
                .hasToString("epoch 2, pg1, ANY 1 (\"pg2\")");
    }

    /**
     * Patroni's {@code quorum} is the number of synchronous standbys that need not acknowledge a
     * commit.
     */
    @Test
    void shouldKnowHowManyOfAQuorumAcknowledge() {
        // Given
        patroni.keys.put("sync", "{\"leader\":\"pg1\",\"quorum\":1,\"sync_standby\":\"pg2,pg3\"}");

        // When, Then
        assertThat(patroni.state().rule(new Epoch(2), "pg1").orElseThrow().n()).isEqualTo(1);
    }

    /** patronictl also allows a switchover to a member with these tags. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"nofailover\":false,\"failover_priority\":0}",
                "{\"nofailover\":\"\",\"failover_priority\":0}",
                "{\"failover_priority\":2}",
                "{}"
            })
    void shouldAllowTheSameLeadersAsPatroni(String tags) {
        // Given
        patroni.member("pg3", "replica", "streaming", ",\"tags\":" + tags);

        // When, Then
        assertThat(member("pg3").candidate()).isTrue();
    }

    /**
     * Docker Compose creates host names with underscores, and a URL has an IPv6 address in
     * brackets.
     */
    @ParameterizedTest
    @CsvSource({
        "shop_pg3_1, shop_pg3_1",
        "[fd00::3], fd00::3",
        "pg3.example.org., pg3.example.org"
    })
    void shouldReachMembersWithAnyFormOfHostName(String written, String host) {
        // Given
        patroni.keys.put(
                "members/pg3",
                "{\"conn_url\":\"postgres://%1$s:5433/postgres\",\"api_url\":\"http://%1$s:8008/patroni\"}"
                        .formatted(written));

        // When
        PatroniMember member = member("pg3");

        // Then
        assertThat(member.host()).isEqualTo(host);
        assertThat(member.port()).isEqualTo(5433);
        assertThat(member.api().host()).isEqualTo(host);
    }

    @Test
    void shouldListAllStandbysIfNoAcknowledgementIsRequired() {
        // Given
        patroni.keys.remove("sync");

        // When, Then
        assertThat(patroni.state().rule(new Epoch(2), "pg1").orElseThrow())
                .satisfies(rule -> assertThat(rule.n()).isZero())
                .satisfies(rule -> assertThat(rule.voters()).containsExactly("pg2", "pg3"));
    }

    /** With synchronous_mode_strict, commits wait until any standby is available. */
    @Test
    void shouldKnowThatCommitsWaitForAnyStandbyIfNoneIsSynchronous() {
        // Given
        patroni.keys.put("config", "{\"synchronous_mode\":true,\"synchronous_mode_strict\":true}");
        patroni.keys.put("sync", "{\"leader\":\"pg1\",\"quorum\":0,\"sync_standby\":null}");

        // When, Then
        assertThat(patroni.state().rule(new Epoch(2), "pg1").orElseThrow())
                .hasToString("epoch 2, pg1, ANY 1 (\"pg2\", \"pg3\")");
    }

    @Test
    void shouldReadARequestMadeToPatroni() {
        // Given
        patroni.keys.put(
                "failover",
                """
                {"leader":"pg1","member":"pg2","scheduled_at":"2026-12-01T13:00:00+01:00"}\
                """);

        // When
        PatroniState.Move move = Objects.requireNonNull(patroni.state().move());

        // Then
        assertThat(move)
                .isEqualTo(
                        new PatroniState.Move("pg1", "pg2", Instant.parse("2026-12-01T12:00:00Z")));
        assertThat(move.due(PatroniKeys.NOON.minusSeconds(1))).isFalse();
        assertThat(move.due(PatroniKeys.NOON)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "null", "[]", "{\"conn_url\":\"postgres://a b\"}", "42"})
    void shouldSkipUnparsableValues(String value) {
        // Given
        patroni.keys.putAll(
                Map.of("members/pg3", value, "sync", value, "config", value, "failover", value));

        // When
        PatroniState state = patroni.state();

        // Then
        assertThat(state.leader()).isEqualTo("pg1");
        assertThat(state.members()).containsOnlyKeys("pg1", "pg2");
        assertThat(state.move()).isNull();
    }

    private PatroniMember member(String name) {
        return Objects.requireNonNull(patroni.state().members().get(name));
    }
}

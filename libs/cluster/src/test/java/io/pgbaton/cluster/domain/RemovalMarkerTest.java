package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class RemovalMarkerTest {

    private static final Promise PROMISE = Promise.parse("3_412");

    @Test
    void shouldReadTheNodeAndItsRole() {
        // When, Then
        assertThat(RemovalMarker.ifValid("pg1 primary 3_412", PROMISE))
                .contains(new RemovalMarker("pg1", true, PROMISE));
        assertThat(RemovalMarker.ifValid("pg2 standby 3_412", PROMISE))
                .contains(new RemovalMarker("pg2", false, PROMISE));
    }

    @Test
    void shouldBeCanceledByAHigherPromise() {
        // When, Then
        assertThat(RemovalMarker.ifValid("pg1 primary 3_412", Promise.parse("4_500"))).isEmpty();
    }

    @ParameterizedTest
    @NullAndEmptySource
    @ValueSource(strings = {"pg1", "pg1 primary", "pg1 leader 3_412", "pg1 primary 3_412 more"})
    void shouldIgnoreAMalformedSetting(@Nullable String setting) {
        // When, Then
        assertThat(RemovalMarker.ifValid(setting, PROMISE)).isEmpty();
    }

    /** A base backup copies the primary's marker to a standby. */
    @Test
    void shouldNameOnlyTheNodeThatWasThePrimary() {
        // When, Then
        assertThat(new RemovalMarker("pg1", true, PROMISE).namesAsPrimary("pg1")).isTrue();
        assertThat(new RemovalMarker("pg1", true, PROMISE).namesAsPrimary("pg2")).isFalse();
        assertThat(new RemovalMarker("pg1", false, PROMISE).namesAsPrimary("pg1")).isFalse();
    }
}

package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartOverrideTest {

    private static final Instant GIVEN = Instant.parse("2026-01-02T03:04:05Z");
    private static final Promise PROMISE = Promise.parse("3_412");

    private final StartOverride override =
            new StartOverride("1", "pg1", PROMISE, "ann", "etcd is lost", GIVEN);

    @ParameterizedTest
    @CsvSource({"0, true", "3599, true", "3600, false", "-3599, true", "-3600, false"})
    void shouldApplyForAnHourEvenIfTheClockIsSetBack(long seconds, boolean applies) {
        // When, Then
        assertThat(override.appliesTo("pg1", PROMISE, GIVEN.plusSeconds(seconds)))
                .isEqualTo(applies);
    }

    @Test
    void shouldNotApplyToAnotherNodeOrAfterAnotherPromise() {
        // When, Then
        assertThat(override.appliesTo("pg2", PROMISE, GIVEN)).isFalse();
        assertThat(override.appliesTo("pg1", Promise.parse("4_500"), GIVEN)).isFalse();
    }
}

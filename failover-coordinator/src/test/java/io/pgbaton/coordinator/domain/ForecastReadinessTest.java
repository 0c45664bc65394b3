package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.finding.Forecast.Succession;
import io.pgbaton.operations.readiness.LoginAttempt;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import io.pgbaton.operations.readiness.ReplicationLogins;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForecastReadinessTest {

    private static final Succession EITHER = new Succession.Of(List.of("pg2", "pg3"));

    @Test
    void shouldPredictNoFailoverWhileOneCandidateIsNotReady() {
        // Given
        Readiness readiness =
                new Readiness(
                        List.of(
                                ReadinessFinding.unfit("pg3", "a login fails"),
                                ReadinessFinding.weak("pg2", "a setting differs")));

        // Then
        assertThat(Forecast.adjustForReadiness(EITHER, readiness, ReplicationLogins.NONE))
                .isEqualTo(new Succession.AtRisk(List.of("pg3")));
    }

    @Test
    void shouldIgnoreWhatOnlyThePrimaryLacks() {
        // Given
        Readiness readiness =
                new Readiness(List.of(ReadinessFinding.unfit("pg1", "a login fails")));

        // Then
        assertThat(Forecast.adjustForReadiness(EITHER, readiness, ReplicationLogins.NONE))
                .isEqualTo(EITHER);
    }

    @Test
    void shouldReportThatALoginIsUntested() {
        // Given
        ReplicationLogins logins =
                new ReplicationLogins(
                        List.of(
                                new LoginAttempt(
                                        "pg2", "pg3", LoginAttempt.Result.UNTESTED, "no dblink")));

        // Then
        assertThat(Forecast.adjustForReadiness(EITHER, Readiness.NO_PROBLEMS, logins))
                .isEqualTo(new Succession.Untested(List.of("pg2", "pg3"), "no dblink"));
    }
}

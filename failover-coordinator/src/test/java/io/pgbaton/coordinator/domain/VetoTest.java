package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class VetoTest {

    @ParameterizedTest
    @EnumSource
    void shouldHaveAnAlertOfTheSameName(Veto veto) {
        assertThat(veto.alert().label()).isEqualTo(veto.label());
    }
}

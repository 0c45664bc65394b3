package io.pgbaton.operator.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Quantity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemorySettingsTest {

    private static final Quantity MEMORY = new Quantity("1Gi");

    @Test
    void shouldFollowTheMemory() {
        assertThat(MemorySettings.file(new Quantity("64Gi")).lines())
                .containsExactly(
                        "shared_buffers = 16384MB",
                        "effective_cache_size = 49152MB",
                        "maintenance_work_mem = 1024MB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"768MB", "0.75 GB", "98304", "786432kB"})
    void shouldAcceptBuffersOfUpToThreeQuarters(String value) {
        assertThatCode(() -> MemorySettings.requireRoomForBuffers(value, MEMORY))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"769MB", "1GB", "98305", "99999999999999999999TB", "1Gi"})
    void shouldRefuseLargerOrUnreadableBuffers(String value) {
        assertThatThrownBy(() -> MemorySettings.requireRoomForBuffers(value, MEMORY))
                .hasMessageStartingWith("spec.parameters.shared_buffers: ");
    }
}

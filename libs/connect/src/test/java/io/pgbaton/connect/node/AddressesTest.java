package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AddressesTest {

    @Test
    void shouldRecognizeAnAddressInEachNotation() {
        assertThat(new Addresses().sameHost("fd00::1", "fd00:0:0::1")).isTrue();
    }
}

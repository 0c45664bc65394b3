package io.pgbaton.connect.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.store.StoreUnavailable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostNamesTest {

    @Test
    void shouldConnectToTheMemberWithThatHostName() throws IOException {
        // Given
        try (ServerSocket member = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                EtcdStore store =
                        EtcdStore.connect(List.of("http://localhost:" + member.getLocalPort()))) {

            // When
            Socket client = member.accept();

            // Then
            assertThat(client.getInputStream().read()).as("of HTTP/2's preface").isEqualTo('P');
            assertThat(store.health().quorum()).isFalse();
        }
    }

    /** Docker Compose generates host names with underscores. */
    @Test
    void shouldWaitForANameWithAnUnderscoreAsForAnyOther() {
        try (EtcdStore store = EtcdStore.connect(List.of("http://shop_etcd_1.invalid:2379"))) {
            assertThatThrownBy(() -> store.list("/")).isInstanceOf(StoreUnavailable.class);
        }
    }
}

package io.pgbaton.coordinator.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.identity.RouteChoice.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RouteChoiceTest {
    private static final long TARGET = 100;
    private static final long OTHER = 200;
    private static final String NAME = "by name";

    /** The server that responds to the source node at each address. */
    private final Map<String, Answer> network = new HashMap<>();

    @Test
    void shouldPreferAServiceAddressToThePodBehindIt() throws NodeException {
        // Given
        List.of(NAME, "10.96.0.5", "10.244.1.7")
                .forEach(address -> network.put(address, new Answer(TARGET, "10.244.1.7")));

        // When, Then
        assertThat(identifiedAt("10.96.0.5").choose(null, List.of("10.96.0.5"), true))
                .isEqualTo("10.96.0.5");
    }

    @Test
    void shouldKeepReplicationOnTheNetworkThatTheStandbyResolves() throws NodeException {
        // Given
        network.put("10.0.0.1", new Answer(TARGET, "10.0.0.1"));
        List.of(NAME, "192.168.0.1")
                .forEach(address -> network.put(address, new Answer(TARGET, "192.168.0.1")));

        // When, Then
        assertThat(identifiedAt("10.0.0.1").choose(null, List.of("10.0.0.1"), true))
                .isEqualTo("192.168.0.1");
    }

    /** Debian maps a host's own name to 127.0.1.1, and the coordinator may run on that host. */
    @Test
    void shouldNotUseAnAddressThatPointsTheStandbyToItself() throws NodeException {
        // Given
        network.put("127.0.1.1", new Answer(OTHER, "127.0.1.1"));
        List.of(NAME, "10.0.0.1")
                .forEach(address -> network.put(address, new Answer(TARGET, "10.0.0.1")));
        RouteChoice choice = identifiedAt("127.0.1.1");

        // When, Then
        assertThat(choice.choose(null, List.of("127.0.1.1"), true)).isEqualTo("10.0.0.1");
        assertThat(choice.choose(null, List.of("127.0.1.1"), false)).isNull();
    }

    @Test
    void shouldLeaveTheLookupToAStandbyThatReachesTheServerOnlyByName() throws NodeException {
        // Given
        network.put(NAME, new Answer(TARGET, "172.17.0.2"));

        // When, Then
        assertThat(identifiedAt("10.0.0.1").choose("10.0.0.1", List.of("10.0.0.1"), true)).isNull();
    }

    @Test
    void shouldKeepTheRouteWhileTheNameResolvesToAnotherServer() throws NodeException {
        // Given
        network.put("10.0.0.1", new Answer(TARGET, "10.0.0.1"));
        List.of(NAME, "10.0.0.9")
                .forEach(address -> network.put(address, new Answer(OTHER, "10.0.0.9")));

        // When, Then
        assertThat(identifiedAt("10.0.0.1").choose("10.0.0.1", List.of("10.0.0.9"), true))
                .isEqualTo("10.0.0.1");
    }

    @Test
    void shouldKeepTheRouteToAServerThatIsDown() throws NodeException {
        // When, Then
        assertThat(identifiedAt("10.0.0.1").choose("192.168.0.1", List.of("10.0.0.1"), true))
                .isEqualTo("192.168.0.1");
    }

    private RouteChoice identifiedAt(String peer) {
        return new RouteChoice(
                new ServerInstance(TARGET, "", peer, ""),
                address -> network.get(address == null ? NAME : address));
    }
}

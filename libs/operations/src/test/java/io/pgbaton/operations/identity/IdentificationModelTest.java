package io.pgbaton.operations.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.KnownServers;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tries every combination of a kind of server, a way to reach it, and the nodes that are running.
 * No copy may be identified, and a node that has moved must be identified whenever a proof exists.
 */
class IdentificationModelTest {

    /** The kinds of server that may respond at a node's address instead of the node. */
    enum Stranger {
        OLD_COPY,
        COPY_THAT_WROTE_MORE,
        PROMOTED_COPY,
        COPY_WITHOUT_SYNCHRONOUS_REPLICATION,
        COPY_OF_THE_WHOLE_CLUSTER,
        OTHER_CLUSTER,
        OTHER_NODE
    }

    /**
     * One combination of conditions.
     *
     * @param running the nodes that are still running
     * @param newAddress whether the file has a new address; otherwise the old one resolves to
     *     another server
     */
    record Case(String node, Set<String> running, boolean newAddress, boolean recovering) {}

    static Stream<Case> cases() {
        List<String> nodes = List.of("pg1", "pg2", "pg3");
        return IntStream.range(0, 64)
                .mapToObj(bits ->
                        new Case(
                                (bits & 8) == 0 ? "pg1" : "pg2",
                                IntStream.range(0, 3)
                                        .filter(i -> (bits & (1 << i)) != 0)
                                        .mapToObj(nodes::get)
                                        .collect(Collectors.toSet()),
                                (bits & 16) != 0,
                                (bits & 32) != 0));
    }

    @ParameterizedTest
    @EnumSource(Stranger.class)
    void I16_shouldNeverIdentifyAnotherServer(Stranger stranger) {
        for (Case given : cases().toList()) {
            // Given
            Scene scene = new Scene();
            Scene.Simulated server = start(scene, given.node(), stranger);
            scene.place(given.node(), server, given.newAddress());
            stopOthers(scene, given);

            // When
            IdentityResult result = scene.identify(given.node(), given.recovering());

            // Then
            assertThat(result).as("%s", given).isNotInstanceOf(IdentityResult.Identified.class);
            assertThat(scene.known().rejectionReason(given.node(), server.facts()))
                    .as("%s", given)
                    .isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource(Stranger.class)
    void I16_shouldNeverIdentifyAnotherServerAsANewNode(Stranger stranger) {
        // Given
        Scene scene = new Scene();
        scene.place("pg2", start(scene, "pg2", stranger), true);
        scene.stop(scene.original("pg2"));
        scene.forget("pg2");

        // When, then
        assertThat(scene.identify("pg2", false)).isInstanceOf(IdentityResult.Rejected.class);
    }

    @Test
    void shouldIdentifyTheRunningServerAtAnotherAddress() {
        for (Case given : cases().filter(one -> one.running().contains(one.node())).toList()) {
            // Given
            Scene scene = new Scene();
            scene.original(given.node()).socket = "another interface";
            scene.place(given.node(), scene.original(given.node()), given.newAddress());
            stopOthers(scene, given);

            // When, then
            assertThat(proof(scene.identify(given.node(), given.recovering())))
                    .as("%s", given)
                    .isEqualTo(IdentityResult.Proof.SAME_SERVER);
        }
    }

    @Test
    void shouldIdentifyAMovedNodeThatNodePrepareStartedEvenIfAllOthersAreDown() {
        for (Case given : cases().filter(one -> !one.running().contains(one.node())).toList()) {
            // Given
            Scene scene = new Scene();
            Scene.Simulated moved = scene.original(given.node()).copy(0);
            scene.prepare(moved);
            scene.place(given.node(), moved, given.newAddress());
            stopOthers(scene, given);

            // When, then
            assertThat(proof(scene.identify(given.node(), given.recovering())))
                    .as("%s", given)
                    .isEqualTo(IdentityResult.Proof.START_TOKEN);
        }
    }

    /** A copy of a whole virtual machine runs {@code node prepare} too. */
    @Test
    void shouldRejectAPreparedCopyWhileReplicationShowsTheOriginal() {
        for (Case given :
                cases().filter(one -> one.running().containsAll(Set.of("pg1", "pg2"))).toList()) {
            // Given
            Scene scene = new Scene();
            Scene.Simulated copy = scene.original(given.node()).copy(-5000);
            scene.prepare(copy);
            scene.place(given.node(), copy, given.newAddress());
            stopOthers(scene, given);

            // When, then
            assertThat(scene.identify(given.node(), given.recovering()))
                    .as("%s", given)
                    .isInstanceOfSatisfying(
                            IdentityResult.Rejected.class,
                            rejected -> assertThat(rejected.overridable()).isFalse());
        }
    }

    @Test
    void shouldRejectAPreparedPrimaryThatLacksWalOfAStandby() {
        // Given
        Scene scene = new Scene();
        Scene.Simulated copy = scene.original("pg1").copy(1);
        scene.stop(scene.original("pg1"));
        scene.prepare(copy);
        scene.place("pg1", copy, true);

        // When, then
        assertThat(scene.identify("pg1", false))
                .isInstanceOfSatisfying(
                        IdentityResult.Rejected.class,
                        rejected ->
                                assertThat(rejected.why())
                                        .startsWith("it lacks WAL that pg2 has received"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pg1", "pg2"})
    void shouldIdentifyAMovedNodeByReplicationUnlessAJournalIsOpen(String node) {
        // Given
        Scene scene = new Scene();
        Scene.Simulated moved = scene.original(node).copy(0);
        scene.stop(scene.original(node));
        scene.place(node, moved, false);
        (moved.standby ? moved : scene.original("pg3")).upstream =
                moved.standby ? scene.original("pg1") : moved;

        // When, then
        assertThat(proof(scene.identify(node, false))).isEqualTo(IdentityResult.Proof.REPLICATION);
        assertThat(scene.identify(node, true))
                .isInstanceOfSatisfying(
                        IdentityResult.Rejected.class,
                        rejected -> assertThat(rejected.overridable()).isTrue());
    }

    @Test
    void I12_shouldNotReplaceAStandbyByOneWithALowerPromise() {
        // Given
        Scene scene = new Scene();
        Scene.Simulated other = scene.original("pg2").copy(0);
        other.promised = Epoch.FIRST;
        other.upstream = scene.original("pg1");
        scene.stop(scene.original("pg2"));
        scene.place("pg2", other, true);

        // When, then
        assertThat(scene.identify("pg2", false)).isInstanceOf(IdentityResult.Rejected.class);
    }

    /**
     * The copy would keep its start time when promoted, and then pass for the identified primary.
     */
    @Test
    void I16_shouldRejectACopyInRecoveryAtThePrimarysOwnAddress() {
        // Given
        Scene scene = new Scene();
        Scene.Simulated restored = scene.original("pg1").copy(50_000);
        restored.socket = "pg1";
        restored.standby = true;
        scene.stop(scene.original("pg1"));
        scene.place("pg1", restored, false);

        // When, then
        assertThat(scene.known().posesAsPrimary("pg1", restored.facts())).isTrue();
        assertThat(scene.identify("pg1", false)).isInstanceOf(IdentityResult.Rejected.class);
    }

    @Test
    void shouldAcceptARestartAtTheSameAddressUnlessThePrimaryHasChanged() {
        // Given
        Scene scene = new Scene();
        Scene.Simulated restarted = scene.original("pg1").copy(0);
        restarted.socket = "pg1";
        KnownServers known = scene.known();

        // When, then
        assertThat(known.rejectionReason("pg1", restarted.facts())).isEmpty();
        restarted.waitsForStandbys = false;
        assertThat(known.rejectionReason("pg1", restarted.facts()).orElseThrow())
                .contains("empty synchronous_standby_names");
        restarted.timeline++;
        assertThat(known.rejectionReason("pg1", restarted.facts()).orElseThrow())
                .contains("on timeline 3");
        restarted.promised = Scene.EPOCH.next();
        assertThat(known.rejectionReason("pg1", restarted.facts())).isEmpty();
    }

    private static Scene.Simulated start(Scene scene, String node, Stranger stranger) {
        if (stranger == Stranger.OTHER_NODE) {
            return scene.original("pg3");
        }
        Scene.Simulated copy =
                scene.original(node)
                        .copy(stranger == Stranger.COPY_THAT_WROTE_MORE ? -50_000 : 50_000);
        switch (stranger) {
            case PROMOTED_COPY -> {
                copy.standby = false;
                copy.timeline++;
            }
            case COPY_WITHOUT_SYNCHRONOUS_REPLICATION -> {
                copy.standby = false;
                copy.waitsForStandbys = false;
            }
            case COPY_OF_THE_WHOLE_CLUSTER -> {
                Scene.Simulated partner = scene.original(copy.standby ? "pg1" : "pg2").copy(50_000);
                (copy.standby ? copy : partner).upstream = copy.standby ? partner : copy;
            }
            case OTHER_CLUSTER -> copy.system = "8";
            case OLD_COPY, COPY_THAT_WROTE_MORE, OTHER_NODE -> {}
        }
        return copy;
    }

    private static void stopOthers(Scene scene, Case given) {
        Stream.of("pg1", "pg2", "pg3")
                .filter(node -> !given.running().contains(node))
                .forEach(node -> scene.stop(scene.original(node)));
    }

    private static IdentityResult.Proof proof(IdentityResult result) {
        assertThat(result).isInstanceOf(IdentityResult.Identified.class);
        return ((IdentityResult.Identified) result).proof();
    }
}

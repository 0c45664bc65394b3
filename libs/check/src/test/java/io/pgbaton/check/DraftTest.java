package io.pgbaton.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.Patroni;
import org.junit.jupiter.api.Test;

class DraftTest {

    @Test
    void shouldWriteServerReportedNamesAsStrings() {
        // Given
        Scene scene = new Scene(3);
        scene.db(2).application = "no }\n# name";
        scene.db(3).fit.set("recovery_min_apply_delay", "1000");

        // When
        ClusterSpec spec = read(scene);

        // Then
        assertThat(spec.nodes())
                .extracting(ClusterSpec.Node::name)
                .containsExactly("10.0.0.1", "db3", "no-name");
        assertThat(spec.nodeOrThrow("db3").promotable()).isFalse();
        assertThat(spec.failover().mode()).isEqualTo(ClusterSpec.Mode.ADVISE);
    }

    @Test
    void shouldLeaveFailoversToPatroni() {
        // When
        ClusterSpec spec = read(new Scene(2).patroni("{}", "replica"));

        // Then
        assertThat(spec.name()).isEqualTo("shop-1");
        assertThat(spec.patroni()).isEqualTo(new Patroni("Shop_1", "/service"));
    }

    @Test
    void shouldWriteNothingThatWouldBeRefused() {
        // When
        Draft draft = Draft.of(new Scene(1).lineup(), new NoManager(), null);

        // Then
        assertThat(draft.text()).isNull();
        assertThat(draft.next())
                .singleElement()
                .asString()
                .startsWith("spec.nodes: a cluster needs at least two nodes");
    }

    private static ClusterSpec read(Scene scene) {
        return ClusterSpecReader.read(
                String.valueOf(Draft.of(scene.lineup(), scene.manager, null).text()), "draft");
    }
}

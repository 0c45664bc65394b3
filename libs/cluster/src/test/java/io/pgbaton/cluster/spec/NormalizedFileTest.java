package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that files are normalized before they are stored, because services of other versions must
 * be able to read them.
 */
class NormalizedFileTest {

    private static final String PLAIN =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: streaming # not Patroni
              nodes:
                - { name: pg1, host: 10.0.0.1, port: 5433, promotable: true }
                - { name: pg2, host: 10.0.0.2 }
              credentials:
                control: { user: pgbaton, passwordFile: /run/control }
                monitor: { user: pgbaton_monitor, passwordFile: /run/monitor }
                replication: { user: pgbaton_repl, passFile: /run/pgpass }
              failover: { silence: 10m, maxLagBytes: 1MB }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "port: 5433 | port: \"5433\"",
                "port: 5433 | port: '5433'",
                "promotable: true | promotable: True",
                "promotable: true | promotable: \"yes\"",
                "promotable: true | promotable: 1",
                "engine: streaming | engine: Streaming",
                "silence: 10m | silence: 10min",
                "silence: 10m | silence: '10 minutes'",
                "maxLagBytes: 1MB | maxLagBytes: 1 MB",
                "kind: Cluster | kind: cluster",
                "engine: streaming | engine:\u00a0streaming",
                "engine: streaming | engine:\tstreaming",
                "name: orders | name: \u200borders",
                "- { name: pg1 | \u2013 { name: pg1",
            })
    void shouldStoreTheIntendedValuesInNormalizedForm(String plain, String written) {
        // Given
        String yaml = PLAIN.replace(plain, written);
        assertThat(yaml).isNotEqualTo(PLAIN);

        // When, Then
        assertThat(read(yaml).yaml()).isEqualTo(PLAIN);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fd00::1 | \"fd00::1\" | fd00::1",
                "[fd00::1] | \"fd00::1\" | fd00::1",
                "b\u00fccher.example | \"xn--bcher-kva.example\" | xn--bcher-kva.example",
            })
    void shouldWriteAHostInTheFormThatLibpqAccepts(String written, String stored, String host) {
        // When
        NormalizedFile<ClusterSpec> read = read(PLAIN.replace("10.0.0.1", '"' + written + '"'));

        // Then
        assertThat(read.yaml()).isEqualTo(PLAIN.replace("10.0.0.1", stored));
        assertThat(read.spec().nodes().getFirst().host()).isEqualTo(host);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "silence: 10m | silence: 1.5s | silence: 1500ms",
                "silence: 10m | silence: 5000000us | silence: 5s",
                "maxLagBytes: 1MB | maxLagBytes: 1.5GB | maxLagBytes: 1610612736",
                "maxLagBytes: 1MB | maxLagBytes: 1TB | maxLagBytes: 1099511627776",
                "port: 5433 | port: &port '5433' | port: &port 5433",
                "silence: 10m | restartGrace: 0 | restartGrace: 0s",
                "silence: 10m | vantages: a | vantages: [\"a\"]",
            })
    void shouldReadQuantitiesAsPostgresDoes(String plain, String written, String stored) {
        assertThat(read(PLAIN.replace(plain, written)).yaml())
                .isEqualTo(PLAIN.replace(plain, stored));
    }

    @Test
    void shouldExpandMergeKeysBeforeStoring() {
        // Given
        String yaml =
                PLAIN.replace("control: {", "control: &role {")
                        .replace(
                                "monitor: { user: pgbaton_monitor, passwordFile: /run/monitor }",
                                "monitor: { <<: [*role], user: pgbaton_monitor }");

        // When
        NormalizedFile<ClusterSpec> read = read(yaml);

        // Then
        assertThat(read.spec().credentials().monitor())
                .isEqualTo(new ClusterSpec.Role("pgbaton_monitor", Path.of("/run/control")));
        assertThat(read.yaml()).doesNotContain("<<");
        assertThat(read(read.yaml()).spec()).isEqualTo(read.spec());
    }

    @Test
    void shouldNotTreatAnAddressInBracketsAsAList() {
        // Given
        String pools =
                "  pools: [ { name: rw, type: pgpool, admin: %s, databases: [orders],"
                        + " credentials: { user: pcp, passwordFile: /run/pcp } } ]\n";

        // When, Then
        assertThat(read(PLAIN + pools.formatted("[fd00::21]:9898")).yaml())
                .isEqualTo(PLAIN + pools.formatted("\"[fd00::21]:9898\""));
    }

    @Test
    void shouldNotTreatNullAsAOneElementList() {
        assertThatThrownBy(() -> read(PLAIN.replace("silence: 10m", "vantages: null")))
                .hasMessageContaining("nothing was found where a list is expected");
    }

    /** A user who names a database dump by mistake must get an error immediately. */
    @Test
    void shouldRejectAnOversizedTextWithoutParsingIt() {
        // Given
        String yaml = PLAIN + "# " + "\u00a0x".repeat(5_000_000);

        // When, Then
        assertThat(Documents.of(yaml)).containsExactly(yaml);
        assertThatThrownBy(() -> read(yaml)).hasMessageContaining("too many to be stored");
    }

    @Test
    void shouldAcceptTypographicQuotes() {
        // When
        NormalizedFile<ClusterSpec> read =
                read(PLAIN.replace("/run/control", "\u201c/run/control\u201d"));

        // Then
        assertThat(read.yaml()).isEqualTo(PLAIN.replace("/run/control", "\"/run/control\""));
        assertThat(read.spec()).isEqualTo(read(PLAIN).spec());
    }

    /**
     * A command's argument may contain typographic characters on purpose, so a valid file must not
     * be changed.
     */
    @Test
    void shouldLeaveAValidTextUnchanged() {
        // Given
        String yaml =
                PLAIN
                        + "  fence: { command: [poweroff, '{host}', '\u201cnow\u201d\u00a0\u2013'] }\n";

        // When, Then
        assertThat(read(yaml).yaml()).isEqualTo(yaml);
    }

    @Test
    void shouldReportErrorsThatRemainAfterNormalization() {
        // Given
        String yaml = PLAIN.replace("5433", "\"5433\"").replace("10.0.0.2", "10.0.0.300");

        // When, Then
        assertThatThrownBy(() -> read(yaml))
                .isInstanceOf(InvalidSpec.class)
                .hasMessageStartingWith("cluster.yaml:8: spec.nodes[1].host: ")
                .hasMessageNotContaining("5433");
    }

    @ParameterizedTest
    @ValueSource(strings = {"---\n%s", "%s---\n", "---\n# no more\n---\n%s...\n", "%s...\n"})
    void shouldSkipEmptyDocuments(String around) {
        // When
        List<String> documents = Documents.of(around.formatted(PLAIN));

        // Then
        assertThat(documents).hasSize(1);
        assertThat(read(documents.getFirst()).spec()).isEqualTo(read(PLAIN).spec());
    }

    @Test
    void shouldKeepTheLinesOfEachDocument() {
        // Given
        String wrong = PLAIN.replace("kind: Cluster", "kind: Klaster");

        // When
        List<String> documents = Documents.of(PLAIN + "---\n" + wrong);

        // Then
        assertThat(documents).hasSize(2);
        assertThat(read(documents.getFirst()).yaml()).isEqualTo(PLAIN);
        assertThatThrownBy(() -> read(documents.getLast()))
                .hasMessageStartingWith("cluster.yaml:16: kind: \"Klaster\"");
    }

    private static NormalizedFile<ClusterSpec> read(String yaml) {
        return NormalizedFile.read(yaml, text -> ClusterSpecReader.read(text, "cluster.yaml"));
    }
}

package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Epoch;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SitesTest {
    private static final Sites A = Objects.requireNonNull(ClusterFiles.atSite("a", "").sites());
    private static final Sites B = Objects.requireNonNull(ClusterFiles.atSite("b", "").sites());

    @Test
    void shouldShowEachSiteItsOwnNodes() {
        // When
        ClusterSpec b = ClusterFiles.atSite("b", "");

        // Then
        assertThat(b.nodes()).extracting(ClusterSpec.Node::name).containsExactly("pg4", "pg5");
        assertThat(b.remoteNodes()).isEqualTo(ClusterFiles.atSite("a", "").nodes());
        assertThat(b.node("pg1")).isPresent();
        assertThat(b.engine()).isEqualTo(ClusterSpec.Engine.STREAMING);
    }

    @Test
    void I15_shouldGiveEachEpochToOneSite() {
        assertThat(LongStream.range(0, 4200).mapToObj(Epoch::new))
                .allSatisfy(epoch -> {
                    assertThat(A.owns(epoch)).isNotEqualTo(B.owns(epoch));
                    for (Sites site : List.of(A, B)) {
                        Sites other = site.equals(A) ? B : A;
                        assertThat(site.nextEpochAfter(epoch))
                                .isGreaterThan(epoch)
                                .matches(site::owns);
                        assertThat(site.firstEpochAboveUnseen(epoch))
                                .isGreaterThan(
                                        other.owns(epoch) ? epoch : other.nextEpochAfter(epoch))
                                .matches(site::owns);
                    }
                });
    }

    @Test
    void shouldStoreTheFileOfASiteWithItsOwnEngineName() {
        // When
        String stored = SiteText.forSite(ClusterFiles.twoSitesText(""), "a");

        // Then
        assertThat(
                        YamlTree.text(
                                YamlTree.value(
                                        YamlTree.value(YamlTree.read(stored, false), "spec"),
                                        "engine")))
                .isNotIn("streaming", "patroni");
        assertThat(SiteText.forSite(stored, "a")).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5, site: b | 5 | spec.nodes[4].site: is missing",
                "5, site: b | 5, site: c | c is not declared in spec.sites; use a or b",
                "5, site: b | 5, site: b, promotable: false | site b needs 2 promotable nodes to run as the active site, but has 1",
                "second: b | second: a | a is already the name of the first site",
                "second: b | second: b, maxlag: 2m | did you mean maxLag?",
                "sites: { first: a, second: b } | rejoin: { reclone: ask } | requires spec.sites",
                "engine: streaming | engine: patroni | two sites are supported only with engine: streaming"
            },
            quoteCharacter = '`')
    void shouldRefuseSitesThatCannotWork(String good, String bad, String reported) {
        // Given
        String yaml = ClusterFiles.twoSitesText("").replace(good, bad);

        // When, Then
        assertThatThrownBy(() -> ClusterSpecReader.read(yaml, "a test"))
                .isInstanceOf(InvalidSpec.class)
                .hasMessageContaining(reported);
    }
}

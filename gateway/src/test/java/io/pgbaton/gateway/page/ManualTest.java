package io.pgbaton.gateway.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.VerdictKind;
import io.pgbaton.cluster.domain.alert.AlertKind;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManualTest {

    private static final Path DOCS = Path.of("../docs");
    private static final Pattern LINK = Pattern.compile("href=\"([^\":]+)\"");
    private static final Map<String, String> RENDERED = new HashMap<>();

    static Stream<String> released() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/released-pages.txt")).stream()
                .filter(line -> !line.startsWith("#"));
    }

    static Stream<String> formerNames() throws IOException {
        return released().filter(reference -> !reference.contains("#"));
    }

    /** Returns the names of all pages. */
    static List<String> pages() throws IOException {
        try (Stream<Path> files = Files.walk(DOCS)) {
            return files.map(file -> DOCS.relativize(file).toString())
                    .filter(name -> name.endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("released")
    void shouldHaveWhatReleasedVersionsPrint(String reference) throws IOException {
        assertResolves(URI.create(reference));
    }

    @ParameterizedTest
    @MethodSource({"pages", "formerNames"})
    void shouldLinkOnlyToWhatExists(String page) {
        // Given
        URI base = URI.create("/docs/" + page);

        // When
        List<URI> links =
                LINK.matcher(html(page))
                        .results()
                        .map(link -> base.resolve(link.group(1)))
                        .toList();

        // Then: the first link is the stylesheet
        assertThat(links.getFirst()).hasToString("/page.css");
        assertThat(links.subList(1, links.size()))
                .allSatisfy(link -> {
                    if (link.getPath().startsWith("/docs/")) {
                        assertResolves(URI.create("/docs/").relativize(link));
                    } else {
                        assertThat(Path.of(".." + link.getPath())).exists();
                    }
                });
    }

    @ParameterizedTest
    @EnumSource
    void shouldDescribeEveryAlertOfTheCatalogue(AlertKind alert) {
        assertResolves(URI.create(alert.runbook()));
        assertThat(DOCS.resolve(URI.create(AlertKind.Page.locate(alert.runbook())).getPath()))
                .exists();
        assertResolves(URI.create("reference/alerts.md#" + alert.label()));
    }

    @Test
    void shouldDescribeOnlyAlertsAndVerdictsThatExist() throws IOException {
        // Given
        List<String> known =
                Stream.concat(
                                Stream.of(AlertKind.values()).map(AlertKind::label),
                                Stream.of(VerdictKind.values()).map(VerdictKind::label))
                        .toList();

        // When
        List<String> headings =
                Pattern.compile("(?m)^### ([a-z-]+)$")
                        .matcher(Files.readString(DOCS.resolve("reference/alerts.md")))
                        .results()
                        .map(heading -> heading.group(1))
                        .toList();

        // Then
        assertThat(headings).isNotEmpty().isSubsetOf(known);
    }

    @Test
    void shouldShowTables() {
        assertThat(html("start/support.md")).contains("<td>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "none.md",
                "../application.properties",
                "start/../README.md",
                "moved.properties",
                "refusals",
                ""
            })
    void shouldReturnNothingForOtherNames(String name) {
        assertThat(Manual.html(name)).isEmpty();
    }

    private static void assertResolves(URI place) {
        String wanted = place.getFragment() == null ? "<h1" : " id=\"" + place.getFragment() + "\"";
        assertThat(html(place.getPath()).contains(wanted)).as(place.toString()).isTrue();
    }

    private static String html(String page) {
        return RENDERED.computeIfAbsent(
                page,
                _ -> Manual.html(page).orElseThrow(() -> new AssertionError("no page " + page)));
    }
}

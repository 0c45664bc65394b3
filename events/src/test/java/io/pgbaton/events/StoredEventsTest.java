package io.pgbaton.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that this version reads the events that released versions have written to Kafka. Unlike the
 * golden files, these samples are never regenerated. Each line has a type and a record's value.
 */
class StoredEventsTest {

    /** The types that no released version has published. */
    private static final Set<EventType> UNRELEASED = Set.of();

    static List<String> samples() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/stored"))) {
            for (Path file : files.sorted().toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }

    @ParameterizedTest
    @MethodSource("samples")
    void shouldKeepEveryFieldOfAnEvent(String sample) throws IOException {
        // Given
        String[] parts = sample.split(" ", 2);
        Map<String, String> headers =
                Map.of(
                        "ce_specversion", "1.0",
                        "ce_id", "e1",
                        "ce_source", "/pgbaton/test/a",
                        "ce_type", parts[0],
                        "ce_time", "2026-11-21T09:30:00.500Z");

        // When
        Envelope event = EventCodec.decode(headers, parts[1].getBytes(UTF_8)).orElseThrow();

        // Then
        assertThat(EventCodec.headers(event)).containsAllEntriesOf(headers);
        assertContains(
                EventCodec.json().readTree(EventCodec.body(event)),
                EventCodec.json().readTree(parts[1]),
                "");
    }

    @Test
    void shouldHaveASampleOfEveryReleasedType() throws IOException {
        // Given
        List<String> types = samples().stream().map(line -> line.split(" ", 2)[0]).toList();

        // When
        Stream<EventType> missing =
                Arrays.stream(EventType.values()).filter(type -> !types.contains(type.type()));

        // Then
        assertThat(missing)
                .as("the types without a sample; add a new one to UNRELEASED")
                .containsExactlyInAnyOrderElementsOf(UNRELEASED);
    }

    /** Allows additional fields, because adding an optional field is compatible. */
    private static void assertContains(JsonNode actual, JsonNode stored, String path) {
        if (stored.isObject()) {
            stored.forEachEntry(
                    (name, value) -> assertContains(actual.path(name), value, path + "/" + name));
        } else if (stored.isArray()) {
            assertThat(actual.size()).as(path).isEqualTo(stored.size());
            for (int i = 0; i < stored.size(); i++) {
                assertContains(actual.path(i), stored.get(i), path + "/" + i);
            }
        } else {
            assertThat(actual.toString()).as(path).isEqualTo(stored.toString());
        }
    }
}

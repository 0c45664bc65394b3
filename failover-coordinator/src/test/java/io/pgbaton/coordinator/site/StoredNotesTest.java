package io.pgbaton.coordinator.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.StoredSamples;
import io.pgbaton.cluster.store.StoredSamples.Sample;
import io.pgbaton.connect.node.Rows;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that this version reads the rows of released versions in {@code pgbaton.site_note}. */
class StoredNotesTest {

    static List<Sample> notes() {
        return StoredSamples.in("site-notes");
    }

    @ParameterizedTest
    @MethodSource("notes")
    void shouldKeepEveryFieldOfANote(Sample sample) {
        // Given
        Rows rows =
                new Rows(List.of("kind", "note"), List.of(List.of(sample.name(), sample.json())));

        // When
        List<SiteNote> notes = Notes.read(rows);

        // Then
        assertThat(notes).hasSize(1);
        assertThat(sample.differences(Json.write(notes.getFirst()))).isEmpty();
    }
}

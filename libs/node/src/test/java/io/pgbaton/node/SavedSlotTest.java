package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.SlotNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedSlotTest {

    private static final String DELAYED = SlotNames.DELAYED + "pg3";

    @TempDir private Path data;

    @Test
    void shouldKeepOnlyTheSlotsThatRetainWalForOthers() throws IOException {
        // Given
        for (String slot : List.of(SlotNames.OTHER_SITE, DELAYED, DELAYED + ".tmp", "cdc")) {
            write(slot, "state of " + slot);
        }
        List<SavedSlot> saved = SavedSlot.of(data);

        // When
        SavedSlot.replaceAll(data, saved);

        // Then
        assertThat(data.resolve("pg_replslot").toFile().list())
                .containsExactlyInAnyOrder(SlotNames.OTHER_SITE, DELAYED);
        assertThat(state(DELAYED)).hasContent("state of " + DELAYED);
    }

    private void write(String slot, String content) throws IOException {
        Files.createDirectories(data.resolve("pg_replslot").resolve(slot));
        Files.writeString(state(slot), content);
    }

    private Path state(String slot) {
        return data.resolve("pg_replslot").resolve(slot).resolve("state");
    }
}

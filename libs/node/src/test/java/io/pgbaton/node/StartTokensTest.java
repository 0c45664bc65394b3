package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartTokensTest {

    @TempDir Path data;

    private final MemoryStore store =
            new MemoryStore().put(Key.topology("orders"), Samples.topology());
    private final List<String> reported = new ArrayList<>();

    @Test
    void shouldReplaceTheTokenAndKeepAllOtherLines() throws IOException {
        // Given
        String own = "# by hand\r\nwork_mem = '8MB' # gr\u00f6\u00dfer";
        Path file =
                Files.writeString(
                        data.resolve("postgresql.auto.conf"), own, StandardCharsets.ISO_8859_1);

        // When
        String first = issue();
        String second = issue();

        // Then
        assertThat(second).isNotEqualTo(first);
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                .isEqualTo(own + "\npgbaton.start_token = '" + second + "'\n");
        assertThat(reported).isEmpty();
    }

    @Test
    void shouldOnlyReportATokenThatCannotBeWritten() {
        // When
        StartTokens.issue(
                store, () -> "orders", "pg3", data.resolve("missing"), Samples.NOW, reported::add);

        // Then
        assertThat(reported)
                .singleElement()
                .asString()
                .contains("could not record its start token");
        assertThat(store.get(Key.startToken("orders", "pg3"))).isEmpty();
    }

    private String issue() {
        StartTokens.issue(store, () -> "orders", "pg3", data, Samples.NOW, reported::add);
        return store.get(Key.startToken("orders", "pg3")).orElseThrow().value().token();
    }
}

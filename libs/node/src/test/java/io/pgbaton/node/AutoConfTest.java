package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AutoConfTest {

    @Test
    void shouldReadWhatAlterSystemWrites(@TempDir Path directory) throws IOException {
        // Given
        Path data = OldPrimaryFiles.createIn(directory);

        // When
        AutoConf conf = AutoConf.read(data.resolve("postgresql.auto.conf"));

        // Then
        assertThat(conf.get("primary_conninfo")).isEqualTo("host='old' options='a\\b'");
        assertThat(AutoConf.parse(conf.text()).text()).isEqualTo(conf.text());
    }

    @Test
    void shouldReadALongSetting() {
        // Given
        String value = "a,".repeat(20_000);

        // Then
        assertThat(AutoConf.parse("search_path = '" + value + "'").get("search_path"))
                .isEqualTo(value);
    }
}

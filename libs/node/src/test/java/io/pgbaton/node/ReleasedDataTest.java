package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedDataTest {

    @ParameterizedTest
    @CsvSource({
        "pg1 primary 2_7, false, pgbaton_2_pg2, true",
        "pg1 standby 2_7, true,  other,         true",
        "pg2 primary 2_7, true,  other,         true",
        "pg1 primary 2_6, false, pgbaton_2_pg2, false",
        "pg1 standby 1_7, true,  other,         false",
        "on,              false, pgbaton_2_pg2, false",
        "'',              false, pgbaton_2_pg2, false"
    })
    void shouldStartWithoutEtcdOnlyWithTheMarkerOfTheCurrentPromise(
            String marker, boolean standby, String slot, boolean starts, @TempDir Path home)
            throws IOException {
        // Given
        DataDirectory directory = data(home, marker, standby, slot);

        // When, Then
        assertThat(ReleasedData.mayStart(directory, "pg1")).isEqualTo(starts);
    }

    @ParameterizedTest
    @CsvSource({
        "pg2 primary 2_7, pgbaton_2_pg3",
        "pg1 standby 2_7, pgbaton_2_pg2",
        "pg1 primary 2_7, pgbaton_1_pg2"
    })
    void shouldRefuseASecondPrimary(String marker, String slot, @TempDir Path home)
            throws IOException {
        // Given
        DataDirectory directory = data(home, marker, false, slot);

        // When, Then
        assertThatThrownBy(() -> ReleasedData.mayStart(directory, "pg1"))
                .hasMessageContaining("could become a second primary");
    }

    private static DataDirectory data(Path home, String marker, boolean standby, String slot)
            throws IOException {
        Path data = home.resolve("data");
        Files.createDirectories(data.resolve("pg_replslot").resolve(slot));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
        Files.writeString(
                data.resolve(DataFiles.AUTO_CONF),
                "pgbaton.promised = '2_7'\npgbaton.removed = '" + marker + "'\n");
        if (standby) {
            Files.createFile(data.resolve("standby.signal"));
        }
        return new DataDirectory(data);
    }
}

package io.pgbaton.lab.pools;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.server.PgBouncerServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PoolsPageTest {

    /**
     * Settings that the manual need not show: pgpool-II's defaults, or values specific to the
     * playbook.
     */
    private static final Set<String> OTHERS =
            Set.of(
                    "port = 9999",
                    "pcp_port = 9898",
                    "max_pool = 1",
                    "sr_check_database = 'postgres'",
                    "health_check_database = 'postgres'",
                    "include = 'watchdog.conf'",
                    "ssl = on");

    /**
     * docs/install/pools.md must show the PgBouncer settings that all lab clients are tested with.
     */
    @Test
    void shouldShowTheSettingsThatTheLabRunsWith() throws IOException {
        // When
        String page = Files.readString(Path.of("../docs/install/pools.md"));

        // Then
        assertThat(page).contains(PgBouncerServer.recommended());
    }

    @Test
    void shouldShowThePlaybooksSettingsOfPgpool() throws IOException {
        // Given
        Path playbook = Path.of("../ansible/roles/pgpool/templates/pgpool.conf.j2");
        List<String> settings =
                Files.readAllLines(playbook).stream()
                        .filter(line -> line.matches("[a-z_]+ = [^{]*"))
                        .filter(line -> !OTHERS.contains(line))
                        .toList();

        // When
        Stream<String> page = Files.readString(Path.of("../docs/install/pgpool.md")).lines();

        // Then
        assertThat(page.map(line -> line.replaceFirst(" +#.*", ""))).containsAll(settings);
    }
}

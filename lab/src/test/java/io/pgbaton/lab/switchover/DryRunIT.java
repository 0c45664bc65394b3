package io.pgbaton.lab.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.server.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what the dry run of a switchover says about data that the new primary will lack. */
@Tag("long-switchover")
class DryRunIT {

    @RegisterExtension static final SharedLab CLUSTER = new SharedLab();

    @Test
    void shouldNameUnloggedTables() {
        // Given
        PostgresServer primary = CLUSTER.lab().node(CLUSTER.topology().primary());
        primary.asSuperuser(
                "\\c orders\ncreate unlogged table \"Cart's\" (id int primary key, note text);\n");
        try {
            // When
            String report = LabAdoption.cli(CLUSTER.lab(), "switchover", "--dry-run");

            // Then
            assertThat(report)
                    .contains("will be empty on the new primary: orders.public.\"Cart's\"\n");
        } finally {
            primary.asSuperuser("\\c orders\ndrop table \"Cart's\";\n");
        }
    }
}

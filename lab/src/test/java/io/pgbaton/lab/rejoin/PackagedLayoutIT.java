package io.pgbaton.lab.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.CommandJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the rejoin of a killed primary with a layout typical of packages and production hosts: the
 * configuration is outside the data directory, WAL is on another disk, the data directory is a
 * mount point, and {@code node prepare} runs as root.
 */
class PackagedLayoutIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    @Test
    void shouldRejoinAndKeepItsNodeSpecificFiles() throws IOException {
        // Given
        String old = CLUSTER.topology().primary();
        Path home = CLUSTER.lab().run().of(old);
        Path data = home.resolve("data");
        Path elsewhere = home.resolve("postgresql.conf");
        CLUSTER.lab().node(old).asSuperuser("ALTER SYSTEM SET work_mem = '5MB'");
        Files.createDirectory(data.resolve("conf.d"));
        Files.writeString(data.resolve("conf.d/host.conf"), "# of " + old + "\n");
        Commands.run("chown", "-R", "postgres:postgres", data.resolve("conf.d").toString());
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);
            CLUSTER.lab().kill(old);
            Await.until(
                    "another primary", TIMEOUT, () -> !CLUSTER.topology().primary().equals(old));
        }
        Files.move(data.resolve("postgresql.conf"), elsewhere);
        Files.writeString(
                data.resolve("postmaster.opts"),
                "postgres \"-D\" \"%s\" \"-c\" \"config_file=%s\"%n".formatted(data, elsewhere));
        Files.move(data.resolve("pg_wal"), home.resolve("wal"));
        Files.createSymbolicLink(data.resolve("pg_wal"), home.resolve("wal"));
        Commands.run("mount", "--bind", data.toString(), data.toString());

        // When
        String output;
        try {
            output = prepare(old, data);
        } finally {
            Commands.run("umount", data.toString());
        }

        // Then
        assertThat(output).contains(old + " rewound; starts as a standby of ");
        assertThat(data.resolve("conf.d/host.conf")).hasContent("# of " + old);
        assertThat(data.resolve("postgresql.auto.conf")).content().contains("work_mem = '5MB'");
        assertThat(Files.getOwner(data.resolve("standby.signal")).getName()).isEqualTo("postgres");
        Files.move(elsewhere, data.resolve("postgresql.conf"));
        CLUSTER.lab().start(old);
        Health.await(CLUSTER.lab());
    }

    /** Runs {@code pgbaton node prepare} as root, as the systemd unit on Debian does. */
    private static String prepare(String node, Path data) {
        List<String> command =
                new ArrayList<>(
                        new CommandJvm(CLUSTER.lab().checkout(), CLUSTER.lab().run()).words());
        command.addAll(
                List.of(
                        "--etcd=" + CLUSTER.lab().etcdEndpoints(),
                        "node",
                        "prepare",
                        "--node=" + node,
                        "--data=" + data,
                        "--bin=/usr/lib/postgresql/17/bin"));
        return Commands.run(command.toArray(String[]::new));
    }
}

package io.pgbaton.node;

import static io.pgbaton.node.OldPrimaryFiles.FOLLOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Promise;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkingDataTest {

    @TempDir private Path dir;
    private Path data;
    private DataDirectory directory;

    @BeforeEach
    void anOldPrimary() throws IOException {
        data = OldPrimaryFiles.createIn(dir);
        directory = new DataDirectory(data);
    }

    @Test
    void shouldComeBackAsAStandbyWithItsOwnFilesAndTheHigherPromise() throws IOException {
        // Given
        directory.working().moveAside();
        copiedFromTheSource("3_60");

        // When
        directory.working().moveIntoPlace(FOLLOW);

        // Then
        assertThat(directory.isStandby()).isTrue();
        assertThat(directory.promise()).isEqualTo(Promise.parse("4_77"));
        assertThat(Files.readString(data.resolve("postgresql.conf"))).isEqualTo("port = 5432\n");
        AutoConf conf = autoConf();
        assertThat(conf.get("primary_conninfo")).isEqualTo("host='pg2' port=5432");
        assertThat(conf.get("default_transaction_read_only")).isEqualTo("off");
        assertThat(conf.get("synchronous_standby_names")).isEqualTo("ANY 1 (\"pg3\")");
        assertThat(dir).isDirectoryNotContaining(path -> !path.equals(data));
    }

    /** The source's certificates, memory settings and addresses must not replace the node's. */
    @Test
    void shouldKeepTheNodesOwnFilesAndSettings() throws IOException {
        // Given
        Files.writeString(data.resolve("server.crt"), "of pg1");
        Files.writeString(data.resolve("pg_hba_local.conf"), "of pg1");
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "listen_addresses = '10.0.0.1'\nrecovery_target_time = '2026-01-01'\n");
        directory.working().moveAside();
        copiedFromTheSource("3_60");
        Files.writeString(directory.paths().work().resolve("server.crt"), "of pg2");
        Files.createDirectory(directory.paths().work().resolve("conf.d"));
        Files.writeString(directory.paths().work().resolve("conf.d/host.conf"), "of pg2");

        // When
        directory.working().moveIntoPlace(FOLLOW);

        // Then
        assertThat(data.resolve("server.crt")).hasContent("of pg1");
        assertThat(data.resolve("pg_hba_local.conf")).hasContent("of pg1");
        assertThat(data.resolve("conf.d/host.conf")).doesNotExist();
        assertThat(autoConf().get("listen_addresses")).isEqualTo("10.0.0.1");
        assertThat(autoConf().get("recovery_target_time")).isNull();
    }

    /**
     * ALTER SYSTEM writes values in the database's encoding, and manual edits may omit the quotes.
     */
    @Test
    void shouldKeepTheSettingsOfADatabaseInLatin1() throws IOException {
        // Given
        Charset latin1 = StandardCharsets.ISO_8859_1;
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "log_line_prefix = 'Köln %m '\nwork_mem = 64MB # for reports\n",
                latin1);
        directory.working().moveAside();
        copiedFromTheSource("3_60");

        // When
        directory
                .working()
                .moveIntoPlace(List.of(new AutoConf.Setting("primary_conninfo", "user=müller")));

        // Then
        String utf8 = new String("user=müller".getBytes(StandardCharsets.UTF_8), latin1);
        assertThat(Files.readString(data.resolve("postgresql.auto.conf"), latin1))
                .contains("log_line_prefix = 'Köln %m '\n", "work_mem = '64MB'\n", utf8);
    }

    /** A rewind deletes files that the source does not have, and a re-clone deletes all files. */
    @Test
    void shouldKeepAnOperatorsFilesRegardlessOfSize() throws IOException {
        // Given
        byte[] dump = new byte[3 << 20];
        dump[0] = 7;
        Files.createDirectory(data.resolve("dumps"));
        Files.write(data.resolve("dumps/orders.sql"), dump);
        directory.working().moveAside();
        DataFiles.deleteRecursively(directory.paths().work());
        Files.createDirectory(directory.paths().work());
        copiedFromTheSource("3_60");
        DataDirectory afterwards = new DataDirectory(data);
        afterwards.working().moveAside();

        // When
        afterwards.working().moveIntoPlace(FOLLOW);

        // Then
        assertThat(data.resolve("dumps/orders.sql")).hasBinaryContent(dump);
        assertThat(data.resolve("postgresql.conf")).hasContent("port = 5432");
    }

    /** The link's target is on the disk that has enough space for the data. */
    @Test
    void shouldReplaceTheDataAtTheTargetOfALink() throws IOException {
        // Given
        Path disk = Files.move(data, Files.createDirectory(dir.resolve("disk")).resolve("pg"));
        Files.createSymbolicLink(data, disk);
        DataDirectory linked = new DataDirectory(data);

        // When
        linked.working().moveAside();
        DataFiles.deleteRecursively(linked.paths().work());
        Files.createDirectory(linked.paths().work());
        Files.writeString(linked.paths().work().resolve("PG_VERSION"), "17\n");
        linked.working().moveIntoPlace(FOLLOW);

        // Then
        assertThat(data).isSymbolicLink();
        assertThat(disk.resolve("standby.signal")).exists();
        assertThat(disk.resolve("postgresql.conf")).hasContent("port = 5432");
        assertThat(dir).isDirectoryNotContaining("glob:**pgbaton*");
    }

    @Test
    void shouldUseTheSourcesPromiseIfItIsHigher() throws IOException {
        // Given
        directory.working().moveAside();
        copiedFromTheSource("5_90");

        // When
        directory.working().moveIntoPlace(FOLLOW);

        // Then
        assertThat(directory.promise()).isEqualTo(Promise.parse("5_90"));
    }

    /**
     * I12 [T11]: after an interrupted run, the server cannot start and the promise is preserved.
     */
    @Test
    void shouldLeaveNothingStartableWhileTheDataIsModified() throws IOException {
        // When
        directory.working().moveAside();
        copiedFromTheSource("3_60");
        DataDirectory afterwards = new DataDirectory(data);

        // Then
        assertThat(data).doesNotExist();
        assertThat(afterwards.wasInterrupted()).isTrue();
        assertThat(afterwards.promise()).isEqualTo(Promise.parse("4_77"));
    }

    @Test
    void shouldResumeAnInterruptedRun() throws IOException {
        // Given
        directory.working().moveAside();
        copiedFromTheSource("3_60");
        DataDirectory afterwards = new DataDirectory(data);

        // When
        afterwards.working().moveAside();
        afterwards.working().moveIntoPlace(FOLLOW);

        // Then
        assertThat(afterwards.wasInterrupted()).isFalse();
        assertThat(afterwards.promise()).isEqualTo(Promise.parse("4_77"));
    }

    private AutoConf autoConf() throws IOException {
        return AutoConf.parse(Files.readString(data.resolve("postgresql.auto.conf")));
    }

    /** Simulates a rewind, which leaves the source's settings and no signal file. */
    private void copiedFromTheSource(String promise) throws IOException {
        Path work = directory.paths().work();
        Files.writeString(work.resolve("postgresql.conf"), "port = 9999\n");
        Files.writeString(
                work.resolve("postgresql.auto.conf"),
                "pgbaton.promised = '%s'\nsynchronous_standby_names = 'ANY 1 (\"pg3\")'\n"
                        .formatted(promise));
    }
}

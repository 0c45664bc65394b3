package io.pgbaton.cli.node;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {

    private static final List<DataDirectory.Setting> FOLLOW =
            List.of(
                    new DataDirectory.Setting("primary_conninfo", "host='pg2' port=5432"),
                    new DataDirectory.Setting("default_transaction_read_only", "off"));

    @TempDir private Path folder;
    private Path data;
    private DataDirectory directory;

    @BeforeEach
    void anOldPrimary() throws IOException {
        data = Files.createDirectory(folder.resolve("data"));
        directory = new DataDirectory(data);
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
        Files.writeString(data.resolve("postgresql.conf"), "port = 5432\n");
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                """
                pgbaton.promised = '4_77'
                default_transaction_read_only = 'on'
                primary_conninfo = 'host=''old'' options=''a\\\\b'''
                """);
    }

    @Test
    void shouldComeBackAsAStandbyWithItsOwnFilesAndTheHigherPromise() throws IOException {
        // Given
        directory.takeAway();
        copiedFromTheSource("3_60");

        // When
        directory.putBack(FOLLOW);

        // Then
        assertThat(directory.standby()).isTrue();
        assertThat(directory.promise()).isEqualTo(Promise.parse("4_77"));
        assertThat(Files.readString(data.resolve("postgresql.conf"))).isEqualTo("port = 5432\n");
        AutoConf conf = autoConf();
        assertThat(conf.get("primary_conninfo")).isEqualTo("host='pg2' port=5432");
        assertThat(conf.get("default_transaction_read_only")).isEqualTo("off");
        assertThat(conf.get("synchronous_standby_names")).isEqualTo("ANY 1 (\"pg3\")");
        assertThat(folder).isDirectoryNotContaining(path -> !path.equals(data));
    }

    /** H5: until the seal, the old data may be the last copy of acknowledged commits. */
    @Test
    void shouldKeepTheOldDataWhereACopyTakesTheirPlaceBeforeTheSeal() throws IOException {
        // Given
        Path copy = Files.createDirectory(directory.copy());
        Files.writeString(copy.resolve("postgresql.auto.conf"), "pgbaton.promised = '5_90'\n");

        // When
        directory.exchange();
        directory.putBack(FOLLOW);

        // Then
        assertThat(directory.standby()).isTrue();
        assertThat(directory.promise()).isEqualTo(Promise.parse("5_90"));
        assertThat(directory.before().resolve("postgresql.auto.conf"))
                .content()
                .contains("pgbaton.promised = '4_77'");
    }

    /** The data from before the first exchange is kept, however many exchanges follow. */
    @Test
    void shouldKeepTheOldestDataWhereItIsExchangedAgain() throws IOException {
        // Given
        for (String promise : List.of("5_90", "6_91")) {
            Path copy = Files.createDirectory(directory.copy());
            Files.writeString(
                    copy.resolve("postgresql.auto.conf"), "pgbaton.promised = '" + promise + "'\n");

            // When
            directory.exchange();
            directory.putBack(FOLLOW);
        }

        // Then
        assertThat(directory.promise()).isEqualTo(Promise.parse("6_91"));
        assertThat(directory.before().resolve("postgresql.auto.conf"))
                .content()
                .contains("pgbaton.promised = '4_77'");
    }

    /** An in-place restore can be canceled whether or not the restored data is already in place. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHaveTheDataBackThatACopyHasTakenThePlaceOf(boolean finished) throws IOException {
        // Given
        byte[] dump = new byte[3 << 20];
        Files.write(data.resolve("dump"), dump);
        Path copy = Files.createDirectory(directory.copy());
        Files.writeString(copy.resolve("postgresql.conf"), "port = 9999\n");
        Files.writeString(copy.resolve("postgresql.auto.conf"), "pgbaton.restored = 'this'\n");
        directory.exchange();
        if (finished) {
            directory.putBack(FOLLOW, false, Promise.parse("1000_0"));
        }

        // When
        DataDirectory afterwards = new DataDirectory(data);
        assertThat(afterwards.exchanged()).isEqualTo(!finished);
        assertThat(afterwards.restored()).isEqualTo(finished ? "this" : "");
        afterwards.putBefore();

        // Then
        assertThat(afterwards.promise()).isEqualTo(Promise.parse("4_77"));
        assertThat(afterwards.restored()).isEmpty();
        assertThat(data.resolve("postgresql.conf")).hasContent("port = 5432");
        assertThat(data.resolve("dump")).hasBinaryContent(dump);
        assertThat(folder).isDirectoryNotContaining(path -> !path.equals(data));
    }

    @Test
    void shouldKeepWhatAnEarlierRestoreHasKept() throws IOException {
        // Given
        for (String name : List.of("before", "before-1")) {
            Files.createDirectory(folder.resolve("data.pgbaton-" + name));
        }

        // When
        directory.keepEarlier();

        // Then
        assertThat(directory.before()).doesNotExist();
        assertThat(folder.resolve("data.pgbaton-before-2")).isDirectory();
    }

    /** The source's certificates, memory settings and addresses must not replace the node's. */
    @Test
    void shouldKeepWhatIsTheNodesOwn() throws IOException {
        // Given
        Files.writeString(data.resolve("server.crt"), "of pg1");
        Files.writeString(data.resolve("pg_hba_local.conf"), "of pg1");
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "listen_addresses = '10.0.0.1'\nrecovery_target_time = '2026-01-01'\n");
        directory.takeAway();
        copiedFromTheSource("3_60");
        Files.writeString(directory.work().resolve("server.crt"), "of pg2");
        Files.createDirectory(directory.work().resolve("conf.d"));
        Files.writeString(directory.work().resolve("conf.d/host.conf"), "of pg2");

        // When
        directory.putBack(FOLLOW);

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
        directory.takeAway();
        copiedFromTheSource("3_60");

        // When
        directory.putBack(List.of(new DataDirectory.Setting("primary_conninfo", "user=müller")));

        // Then
        String utf8 = new String("user=müller".getBytes(StandardCharsets.UTF_8), latin1);
        assertThat(Files.readString(data.resolve("postgresql.auto.conf"), latin1))
                .contains("log_line_prefix = 'Köln %m '\n", "work_mem = '64MB'\n", utf8);
    }

    /** A rewind deletes files that the source does not have, and a re-clone deletes all files. */
    @Test
    void shouldKeepWhatSomebodyHasPutThereHoweverLargeItIs() throws IOException {
        // Given
        byte[] dump = new byte[3 << 20];
        dump[0] = 7;
        Files.createDirectory(data.resolve("dumps"));
        Files.write(data.resolve("dumps/orders.sql"), dump);
        directory.takeAway();
        DataDirectory.delete(directory.work());
        Files.createDirectory(directory.work());
        copiedFromTheSource("3_60");
        DataDirectory afterwards = new DataDirectory(data);
        afterwards.takeAway();

        // When
        afterwards.putBack(FOLLOW);

        // Then
        assertThat(data.resolve("dumps/orders.sql")).hasBinaryContent(dump);
        assertThat(data.resolve("postgresql.conf")).hasContent("port = 5432");
    }

    /** The link's target is on the disk that has enough space for the data. */
    @Test
    void shouldReplaceTheDataWhereALinkLeadsTo() throws IOException {
        // Given
        Path disk = Files.move(data, Files.createDirectory(folder.resolve("disk")).resolve("pg"));
        Files.createSymbolicLink(data, disk);
        DataDirectory linked = new DataDirectory(data);

        // When
        linked.takeAway();
        DataDirectory.delete(linked.work());
        Files.createDirectory(linked.work());
        Files.writeString(linked.work().resolve("PG_VERSION"), "17\n");
        linked.putBack(FOLLOW);

        // Then
        assertThat(data).isSymbolicLink();
        assertThat(disk.resolve("standby.signal")).exists();
        assertThat(disk.resolve("postgresql.conf")).hasContent("port = 5432");
        assertThat(folder).isDirectoryNotContaining("glob:**pgbaton*");
    }

    /** An example of such a mount point is a dedicated disk for WAL. */
    @Test
    void shouldFindAMountPointInTheData() throws IOException {
        // Given
        String place = data.toRealPath().toString();

        // When / Then
        assertThat(DataRelocation.mountPointIn(data, List.of("/", place, place + "-2/pg_wal")))
                .isEmpty();
        assertThat(DataRelocation.mountPointIn(data, List.of(place, place + "/pg_wal")))
                .contains(place + "/pg_wal");
    }

    @Test
    void shouldTakeTheSourcesPromiseWhereThatIsHigher() throws IOException {
        // Given
        directory.takeAway();
        copiedFromTheSource("5_90");

        // When
        directory.putBack(FOLLOW);

        // Then
        assertThat(directory.promise()).isEqualTo(Promise.parse("5_90"));
    }

    /**
     * I12 [T11]: after an interrupted run, the server cannot start and the promise is preserved.
     */
    @Test
    void shouldLeaveNothingToStartWhileItIsWorkedOn() throws IOException {
        // When
        directory.takeAway();
        copiedFromTheSource("3_60");
        DataDirectory afterwards = new DataDirectory(data);

        // Then
        assertThat(data).doesNotExist();
        assertThat(afterwards.halfDone()).isTrue();
        assertThat(afterwards.promise()).isEqualTo(Promise.parse("4_77"));
    }

    @Test
    void shouldGoOnWhereAnEarlierRunStopped() throws IOException {
        // Given
        directory.takeAway();
        copiedFromTheSource("3_60");
        DataDirectory afterwards = new DataDirectory(data);

        // When
        afterwards.takeAway();
        afterwards.putBack(FOLLOW);

        // Then
        assertThat(afterwards.halfDone()).isFalse();
        assertThat(afterwards.promise()).isEqualTo(Promise.parse("4_77"));
    }

    @Test
    void shouldKnowWhatNeverPromisedAnything() throws IOException {
        // Given
        Files.delete(data.resolve("postgresql.auto.conf"));

        // When, Then
        assertThat(directory.promise()).isEqualTo(Promise.NONE);
        assertThat(directory.standby()).isFalse();
        assertThat(directory.running()).isFalse();
    }

    @Test
    void shouldReadWhatAlterSystemWrites() throws IOException {
        // When
        AutoConf conf = autoConf();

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

    private AutoConf autoConf() throws IOException {
        return AutoConf.parse(Files.readString(data.resolve("postgresql.auto.conf")));
    }

    /** Simulates a rewind, which leaves the source's settings and no signal file. */
    private void copiedFromTheSource(String promise) throws IOException {
        Path work = directory.work();
        Files.writeString(work.resolve("postgresql.conf"), "port = 9999\n");
        Files.writeString(
                work.resolve("postgresql.auto.conf"),
                "pgbaton.promised = '%s'\nsynchronous_standby_names = 'ANY 1 (\"pg3\")'\n"
                        .formatted(promise));
    }
}

package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when an old primary's data is rewound, replaced or left alone. Scripts replace PostgreSQL's
 * programs; RejoinIT runs the real ones.
 */
class PrepareRejoinTest {

    private static final Epoch SECOND = new Epoch(2);

    /** Answers as a primary on timeline 2, whose latest checkpoint is still on timeline 1. */
    private static final String PSQL =
            """
            [ ! -e down ] || exit 2
            case "$*" in
            *IDENTIFY_SYSTEM*) echo '7|2|0/4000000|' ;;
            *pg_control_checkpoint*) cat checkpoint 2>/dev/null || echo 1 ;;
            *=checkpoint*) [ ! -e denied ] && echo 2 >checkpoint && echo checkpoint >>calls ;;
            *CREATE_REPLICATION_SLOT*) echo slot >>calls ;;
            esac
            """;

    private static final String REWIND =
            """
            echo rewind >>calls
            cd "${1#*=}" && rm -rf pg_replslot && mkdir -p base && echo primary >base/table
            """;

    private static final String DAMAGING_REWIND =
            "echo rewind >>calls; echo 'pg_rewind: need to copy 9 MB' >&2; exit 1";

    /** Records the options of a crash recovery, and knows no setting. */
    private static final String POSTGRES = "[ \"$1\" = --single ] && echo \"$*\" >>recoveries";

    private static final String BACKUP =
            """
            echo backup >>calls
            mkdir -m 700 "${1#*=}" && cd "${1#*=}" && echo 17 >PG_VERSION && mkdir -p base && echo primary >base/table
            """;

    @TempDir private Path directory;
    private static final String ASKING = Samples.YAML + "  rejoin: { reclone: ask }\n";

    private final TestHost host = new TestHost();
    private ScriptedPrograms programs;
    private Path data;

    @BeforeEach
    void anOldPrimary() throws IOException {
        host.store
                .put(Key.spec("orders"), new StoredSpec(ASKING, "ann", Samples.NOW))
                .put(Key.topology("orders"), Samples.topology())
                .put(Key.epoch("orders", SECOND), Samples.epochs().getLast());
        host.whileWaiting =
                () -> {
                    throw new PreparationException("stopped by the test");
                };
        data = directory.resolve("data");
        write("data/PG_VERSION", "17");
        write("data/postgresql.conf", "port = 5432");
        write("data/postgresql.auto.conf", "pgbaton.promised = '1_7'");
        write("data/base/table", "own");
        write("bin/calls", "");
        programs = new ScriptedPrograms(directory.resolve("bin"));
        programs.define("psql", ScriptedPrograms.LAYOUT + PSQL);
        programs.define("pg_rewind", REWIND);
        programs.define("pg_basebackup", BACKUP);
        programs.define("postgres", POSTGRES);
        programs.define("pg_controldata", "cat \"${1#*=}/global/pg_control\"");
    }

    @Test
    void shouldRewindAndRecordTheDiscardedWal() throws IOException {
        // Given
        write("data/pg_replslot/pgbaton_delayed_pg3/state", "slot");
        oneCommitPastTheFork();

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind");
        assertThat(recorded()).extracting(Rejoin::lost).isEqualTo(oneCommit());
        assertThat(host.messages())
                .isEqualTo(
                        """
                        pg1 is becoming a standby of pg2 in epoch 2
                        pg1 is discarding the WAL that no other node has: %s
                        pg1 rewound; starts as a standby of pg2
                        """
                                .formatted(oneCommit()));
        assertThat(data.resolve("pg_replslot/pgbaton_delayed_pg3/state")).hasContent("slot");
    }

    @Test
    void shouldKeepTheDataAndNotRewindAgainAfterARewindThatWrote() throws IOException {
        // Given
        programs.define("pg_rewind", DAMAGING_REWIND);
        assertThat(prepare(false)).isEqualTo(1);
        assertThat(host.messages()).contains("amount unknown", "again with --reclone");
        assertThat(directory.resolve("data.pgbaton-work/base/table")).hasContent("own");
        assertThat(data).doesNotExist();

        // When
        int exit = prepare(true);

        // Then
        assertRejoined(exit, Rejoin.How.RECLONED, "rewind", "slot", "backup");
    }

    @Test
    void shouldRecloneByDefaultIfTheRewindFails() throws IOException {
        // Given
        host.store.put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", Samples.NOW));
        programs.define("pg_rewind", DAMAGING_REWIND);

        // Then
        assertRejoined(prepare(false), Rejoin.How.RECLONED, "rewind", "slot", "backup");
    }

    @Test
    void shouldKeepDataThatMayHaveTheOnlyCopyOfACommit() {
        // Given
        String degrading = Samples.YAML + "  durability: { whenShort: degrade }\n";
        host.store.put(Key.spec("orders"), new StoredSpec(degrading, "ann", Samples.NOW));
        programs.define("pg_rewind", DAMAGING_REWIND);

        // Then
        assertThat(prepare(false)).isEqualTo(1);
        assertThat(host.messages()).contains("only copy of acknowledged commits");
        assertThat(directory.resolve("data.pgbaton-work/base/table")).hasContent("own");
    }

    @Test
    void shouldRepeatARewindThatWroteNothingInsteadOfRecloning() throws IOException {
        // Given
        host.whileWaiting = () -> programs.define("pg_rewind", REWIND);
        programs.define("pg_rewind", "echo rewind >>calls; exit 1");

        // When
        int exit = prepare(true);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind", "rewind");
    }

    @Test
    void shouldRewindInALaterRunIfNoAttemptWroteAnything() throws IOException {
        // Given
        host.whileWaiting = () -> {};
        programs.define("pg_rewind", "echo rewind >>calls; exit 1");
        assertThat(prepare(false)).isEqualTo(1);
        assertThat(host.messages()).contains("the data is unchanged", "again with --reclone");
        programs.define("pg_rewind", REWIND);

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind", "rewind", "rewind", "rewind");
    }

    @Test
    void shouldRecloneIfCrashRecoveryKeepsFailing() throws IOException {
        // Given
        host.whileWaiting = () -> {};
        write("data/global/pg_control", control("Database cluster state: in production"));
        programs.define("postgres", "exit 1");
        programs.define("pg_basebackup", BACKUP + "mkdir global && touch global/pg_control");

        // When
        int exit = prepare(true);

        // Then
        assertRejoined(exit, Rejoin.How.RECLONED, "slot", "backup");
    }

    @Test
    void shouldNotRewindTheRemainsOfAFailedBaseBackup() throws IOException {
        // Given
        host.whileWaiting = () -> {};
        programs.define("pg_rewind", "exit 1");
        programs.define("pg_basebackup", BACKUP + "exit 1");
        assertThat(prepare(true)).isEqualTo(1);
        programs.define("pg_rewind", REWIND);

        // When
        int exit = prepare(false);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(calls()).doesNotContain("rewind");
    }

    @Test
    void shouldForgetAFailedRewindOnceAnEmptyDirectoryIsCloned() throws IOException {
        // Given
        programs.define("pg_rewind", DAMAGING_REWIND);
        assertThat(prepare(false)).isEqualTo(1);
        DataFiles.deleteRecursively(directory.resolve("data.pgbaton-work"));
        DataFiles.deleteRecursively(new DataDirectory(data).paths().ownFiles());

        // When
        int exit = prepare(false);

        // Then
        assertThat(exit).as(host.messages()).isZero();
        assertThat(host.messages()).contains("has no data");
        assertThat(directory.resolve("data.pgbaton-work-rewinding")).doesNotExist();
    }

    @Test
    void shouldNotDeleteTheDataIfThePrimaryFailedDuringTheRewind() throws IOException {
        // Given
        programs.define("pg_rewind", "touch down; exit 1");

        // When
        prepare(true);

        // Then
        assertThat(host.messages()).contains("pg1 is waiting: pg2 is unreachable");
        assertThat(directory.resolve("data.pgbaton-work/base/table")).hasContent("own");
        assertThat(calls()).isEmpty();
    }

    @Test
    void shouldNotTouchTheDataWhileThePrimaryIsUnreachable() throws IOException {
        // Given
        write("bin/down", "");

        // When
        prepare(true);

        // Then
        assertUntouched("pg1 is waiting: pg2 is unreachable");
    }

    @Test
    void shouldNotTouchTheDataOfAnotherDatabaseCluster() throws IOException {
        // Given
        write("data/global/pg_control", "Database system identifier: 8");

        // When
        prepare(false);

        // Then
        assertUntouched("belongs to a different database cluster");
    }

    @Test
    void shouldRecloneWithoutARewindIfTheTimelinesAreAmbiguous() throws IOException {
        // Given
        write("data/postgresql.auto.conf", "pgbaton.promised = '2_7'");

        // When
        int exit = prepare(true);

        // Then
        assertRejoined(exit, Rejoin.How.RECLONED, "slot", "backup");
    }

    @Test
    void shouldNeedNoSecondApprovalAfterAFailedBaseBackup() throws IOException {
        // Given
        programs.define("pg_rewind", "echo need to copy; exit 1");
        programs.define("pg_basebackup", "exit 1");
        assertThat(prepare(true)).isEqualTo(1);
        assertThat(host.messages()).contains("the base backup of pg2 failed");
        programs.define("pg_basebackup", BACKUP);
        assertThat(prepare(false)).isEqualTo(1);
        assertThat(host.messages()).contains("automatic recloning has stopped");
        Files.delete(directory.resolve("data.pgbaton-clones"));

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.RECLONED, "slot", "slot", "slot", "slot", "backup");
    }

    @Test
    void shouldNotDeleteTheDataUnlessTheBaseBackupCanBeWritten() throws IOException {
        // Given
        programs.define("pg_rewind", DAMAGING_REWIND);
        write("space/PG_17_202406281/5/16400", "another server's");

        // When
        write("bin/layout", "17\n0\n" + directory.resolve("space"));
        prepare(true);
        write("bin/layout", "17\n" + Long.MAX_VALUE);
        prepare(true);

        // Then
        assertThat(host.messages()).contains("would overwrite", "has room for only");
        assertThat(directory.resolve("data.pgbaton-work/base/table")).hasContent("own");
        assertThat(calls()).containsExactly("rewind");
    }

    @Test
    void shouldNeedNoApprovalToReplaceTheRemainsOfAnInterruptedBaseBackup() throws IOException {
        // Given
        new DataDirectory(data).working().moveAside();
        new ReplacementFlag(directory.resolve("data.pgbaton-work")).markCloning();

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.RECLONED, "slot", "backup");
    }

    @Test
    void shouldUseTheResultOfAnEarlierRewindOnlyInItsEpoch() throws IOException {
        // Given
        write("data/base/table", "primary");
        write("data/backup_label", "BACKUP METHOD: pg_rewind");
        new DataDirectory(data).working().moveAside();
        ReplacementFlag flag = new ReplacementFlag(directory.resolve("data.pgbaton-work"));
        flag.markComplete(Rejoin.How.REWOUND, new Epoch(1));
        assertThat(prepare(false)).isEqualTo(1);
        flag.remove();
        assertThat(prepare(false)).isEqualTo(1);

        // When
        flag.markComplete(Rejoin.How.REWOUND, SECOND);
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND);
    }

    @Test
    void shouldHideItsOwnFilesAndLinksFromTheRewind() throws IOException {
        // Given
        write("data/server.key", "own");
        write("etc/pg_hba.conf", "own");
        write("logs/monday", "own");
        Files.createSymbolicLink(data.resolve("pg_hba.conf"), directory.resolve("etc/pg_hba.conf"));
        Files.createSymbolicLink(data.resolve("log"), directory.resolve("logs"));
        programs.define(
                "pg_rewind",
                REWIND
                        + "set -C; mkdir log && echo other >log/monday && echo other >server.key && echo other >pg_hba.conf");

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind");
        assertThat(data.resolve("server.key")).hasContent("own");
        assertThat(data.resolve("pg_hba.conf")).isSymbolicLink().hasContent("own");
        assertThat(data.resolve("log")).isSymbolicLink();
        assertThat(data.resolve("log/monday")).hasContent("own");
    }

    @Test
    void shouldDropItsOldSlotsIfThereIsNothingToRewind() throws IOException {
        // Given
        write("data/pg_replslot/pgbaton_1_pg2/state", "slot");
        programs.define("pg_rewind", "exit 0");

        // When
        int exit = prepare(false);

        // Then
        assertThat(exit).isZero();
        assertThat(data.resolve("pg_replslot")).isEmptyDirectory();
    }

    @Test
    void shouldRaiseTheLimitsToThoseOfThePrimary() throws IOException {
        // Given
        write("data/global/pg_control", control("max_connections setting: 100"));
        programs.define("pg_rewind", REWIND + "sed -i s/100/300/ global/pg_control");

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind");
        assertThat(host.messages()).contains("now has max_connections = 300");
        assertThat(data.resolve("postgresql.auto.conf"))
                .content()
                .contains("max_connections = '300'");
    }

    @Test
    void shouldRecoverFromACrashWithTheNodesConfigurationAndKeepTheWal() throws IOException {
        // Given
        Path settings = Files.move(data.resolve("postgresql.conf"), directory.resolve("main.conf"));
        write("data/postmaster.opts", "postgres \"-c\" \"config_file=" + settings + "\"");
        write("data/global/pg_control", control("Database cluster state: in production"));

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind");
        assertThat(directory.resolve("bin/recoveries"))
                .content()
                .contains(
                        "config_file=" + settings,
                        "data_directory=" + data + ".pgbaton-work",
                        "wal_keep_size=1TB");
        assertThat(data).isDirectoryNotContaining("glob:**/{postgresql,pgsql_tmp*}.conf");
    }

    @Test
    void shouldRecoverFromACrashWithoutAConfigurationFile() throws IOException {
        // Given
        Files.delete(data.resolve("postgresql.conf"));
        write("data/global/pg_control", control("Database cluster state: shutting down"));

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind");
        assertThat(directory.resolve("bin/recoveries")).content().contains("config_file=/dev/null");
    }

    @Test
    void shouldNotStartAServerThatWasShutDownCleanly() throws IOException {
        // Given
        write("data/global/pg_control", control("Database cluster state: shut down"));

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind");
        assertThat(directory.resolve("bin/recoveries")).doesNotExist();
    }

    @Test
    void shouldRequestACheckpointBeforeRewindingPostgres15() throws IOException {
        // Given
        postgres15("in production");

        // When
        int exit = prepare(false);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "checkpoint", "rewind");
    }

    @Test
    void shouldWaitForACheckpointThatItMayNotRequestOnPostgres15() throws IOException {
        // Given
        postgres15("in production");
        write("bin/denied", "");
        prepare(true);
        assertThat(host.messages()).contains("is waiting for a checkpoint on pg2");
        write("bin/checkpoint", "2");

        // When
        int exit = prepare(true);

        // Then
        assertRejoined(exit, Rejoin.How.REWOUND, "rewind");
    }

    @Test
    void shouldRecloneAStandbyOfPostgres15ThatStoppedBeforeItsRestartpoint() throws IOException {
        // Given
        postgres15("shut down in recovery");
        programs.define("pg_basebackup", BACKUP + "mkdir global && touch global/pg_control");

        // When
        int exit = prepare(true);

        // Then
        assertRejoined(exit, Rejoin.How.RECLONED, "slot", "backup");
    }

    @Test
    void shouldNotFollowACandidateWithoutApproval() throws IOException {
        // Given
        aCandidateThatNeedsThisNode();

        // When
        prepare(false);

        // Then
        assertUntouched("pg2 needs this node as a standby");
    }

    @Test
    void shouldKeepThePreviousDataWhenItFollowsACandidate() throws IOException {
        // Given
        aCandidateThatNeedsThisNode();
        oneCommitPastTheFork();

        // When
        int exit = prepare(true);

        // Then
        Path previous = directory.resolve("data.pgbaton-before");
        assertRejoined(exit, Rejoin.How.RECLONED, "backup");
        assertThat(previous.resolve("base/table")).hasContent("own");
        assertThat(recorded()).extracting(Rejoin::lost).isEqualTo(oneCommit());
        assertThat(host.messages()).contains("keeps its previous data in " + previous);
    }

    @Test
    void shouldNotTouchTheDataIfTheCandidateCannotBeCopied() throws IOException {
        // Given
        aCandidateThatNeedsThisNode();
        programs.define("pg_basebackup", "exit 1");

        // When
        prepare(true);

        // Then
        assertUntouched("failed, and this node's data is unchanged");
    }

    private void aCandidateThatNeedsThisNode() {
        Lsn fork = oneCommit().from();
        Journal.Candidate candidate =
                new Journal.Candidate(
                        "pg2", Samples.rule(2, "pg2", 1, "pg1"), new Fork(1, fork, fork));
        Journal sealing =
                new Journal(
                        SECOND,
                        77,
                        Journal.Kind.FAILOVER,
                        RecoveryPhase.SEALING,
                        "pg1",
                        "dead",
                        candidate,
                        Map.of(),
                        Samples.NOW,
                        List.of());
        host.store.delete(Key.epoch("orders", SECOND));
        host.store
                .put(Key.topology("orders"), Samples.adopted())
                .put(Key.recovery("orders"), sealing)
                .put(
                        Key.refusal("orders"),
                        new Refusal(
                                SECOND,
                                Refusal.TOO_FEW_REACHABLE,
                                "no standby",
                                Map.of(),
                                Samples.NOW));
    }

    private void postgres15(String state) throws IOException {
        write("data/PG_VERSION", "15");
        write(
                "data/global/pg_control",
                control(
                        "Database cluster state: " + state,
                        "Latest checkpoint's TimeLineID: 1",
                        "Min recovery ending loc's timeline: 2"));
    }

    private static String control(String... lines) {
        return "Database system identifier: 7\n" + String.join("\n", lines);
    }

    private void oneCommitPastTheFork() throws IOException {
        write("data/pg_wal/000000010000000000000030", "x".repeat(1 << 20));
        programs.define(
                "pg_waldump",
                "echo 'rmgr: Transaction len (rec/tot): 34/ 34, tx: 748, lsn: 0/03000148, prev 0/03000110, desc: COMMIT'");
    }

    private static Rejoin.Lost oneCommit() {
        return new Rejoin.Lost(1, Lsn.parse("0/3000148"), Lsn.parse("0/3000170"), 1);
    }

    private void assertRejoined(int exit, Rejoin.How how, String... calls) throws IOException {
        assertThat(exit).as(host.messages()).isZero();
        assertThat(calls()).containsExactly(calls);
        assertThat(data.resolve("base/table")).hasContent("primary");
        assertThat(data.resolve("standby.signal")).exists();
        assertThat(data.resolve("postgresql.auto.conf"))
                .content()
                .contains("127.0.0.12", "pgbaton_2_pg1", "pgbaton_none");
        assertThat(directory.resolve("data.pgbaton-work-rewinding")).doesNotExist();
        assertThat(recorded()).extracting(Rejoin::how).isEqualTo(how);
        assertThat(host.messages()).contains(how.label() + "; starts as a standby of pg2");
    }

    private void assertUntouched(String message) throws IOException {
        assertThat(host.messages()).contains(message).doesNotContain("starts");
        assertThat(data.resolve("base/table")).hasContent("own");
        assertThat(data.resolve("standby.signal")).doesNotExist();
        assertThat(calls()).isEmpty();
        assertThat(recorded()).isNull();
    }

    private @Nullable Rejoin recorded() {
        return host.store.value(Key.rejoin("orders", SECOND, "pg1"));
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(directory.resolve("bin/calls"));
    }

    private void write(String path, String content) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private int prepare(boolean reclone) {
        return host.prepare(new PrepareOptions("pg1", data, programs.bin(), reclone, false));
    }
}

package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that invalid arguments are reported immediately, without storing anything or contacting a
 * server.
 */
class BadInputTest {

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aCluster() {
        console.store.put(
                Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "hold --reason _ | option '--reason': the value is blank; enter a meaningful text",
                "hold --reason x --author _ | option '--author': the value is blank",
                "hold --reason x --for 0s | --for must be more than 0s and at most 365d",
                "hold --reason x --for 366d | --for must be more than 0s and at most 365d",
                "hold --reason x --for -5m | '-5m' is not a duration",
                "failover --force --reason _ | option '--reason': the value is blank",
                "failover --force=false --reason x | a manual failover requires --force",
                "switchover --cancel --to pg1 | --cancel cannot be combined with --to, --at or --dry-run",
                "switchover --cancel --dry-run | --cancel cannot be combined with --to, --at or --dry-run",
                "switchover --at 2026-11-21T12:59:59Z | --at 2026-11-21 12:59:59Z is in the past",
                "switchover --measure | --measure requires the clients' connection string",
                "switchover --measure --through _ | or PGBATON_THROUGH",
                "switchover --through host=pool | require --measure",
                "switchover --max-gap 2s | require --measure",
                "switchover --max-failed 0 | require --measure",
                "switchover --measure --through host=pool --dry-run | --measure switches over immediately",
                "switchover --measure --through host=pool --cancel | --measure switches over immediately",
                "switchover --measure --through host=pool --at 2036-11-21T02:00:00Z | --measure switches over immediately",
                "switchover --measure --through host=pool --max-gap 0s | --max-gap must be at least 1ms",
                "switchover --measure --through host=pool --max-gap 2 | '2' is not a duration",
                "switchover --measure --through host=pool --max-failed -1 | --max-failed must be 0 or more",
                "switchover --measure --through dbname=app | --through: the connection string has no host",
                "switchover --measure --through postgresql://pool/app?target_session_attrs=standby | the measurement needs to write",
                "restart --cancel --node pg1 | --cancel cannot be combined with --node or --dry-run",
                "restart --cancel --dry-run | --cancel cannot be combined with --node or --dry-run",
                "check host=db1, db2 | no space after a comma",
                "check host=@postgres | abstract namespace",
                "check -h db1 shop ann more | too many arguments",
                "check db1 --patroni-cacert /nowhere/ca.crt | /nowhere/ca.crt does not exist",
                "check db1 --patroni-key client.key | needs --patroni-cert",
                "check host=db1 sslmode=on | sslmode must be one of",
                "check db1 --patroni ftp://db1 | --patroni: the URL must begin with http:// or https://",
                "check db1 --accept critical | option '--accept'",
                "history first | 'first' is not a long",
                "events --topic alarms | '--topic' (TOPIC)",
                "apply | Missing required option: '--file=FILE'",
                "backup | Missing required subcommand: now or list",
                "drill | Missing required subcommand: now",
                "restore --latest | specify a destination: --to DIRECTORY restores a copy, --in-place",
                "restore --in-place | specify one recovery target: --time, --lsn",
                "restore --in-place --to /srv/copy --latest | specify only one destination",
                "restore --to /srv/copy --latest --gone pg3 | apply only to --in-place",
                "restore --cancel --latest | --cancel cannot be combined with --to, --in-place",
                "restore --to /srv/copy | specify one recovery target: --time, --lsn",
                "restore --to /srv/copy --latest --time 2026-11-21T02:00:00Z | specify one recovery target",
                "restore --to /srv/copy --lsn 0/1 --before-xid 700 | specify only one recovery target",
                "restore --to /srv/copy --lsn 16B374D848 | not an LSN: 16B374D848",
                "restore --to /srv/copy --before-xid 0 | 0 is not a transaction ID",
                "restore --to /srv/copy --latest --timeline 0 | 0 is not a timeline",
                "restore --timeline 2 | specify a destination",
                "restore -f cluster.yaml | --file applies only to --to and --in-place",
                "restore --to /srv/copy --time 2026-11-21T02:00:00 | '2026-11-21T02:00:00' has no time zone; add Z",
                "restore --to /srv/copy --time 2036-11-21T02:00:00Z | is in the future",
                "site | Missing required subcommand: status, take or ack",
                "site take --force | --force needs --reason TEXT",
                "site take --fenced | require --force",
                "node | Missing required subcommand: prepare",
                "cluster | Missing required subcommand: remove",
                "cluster remove | Missing required option: '--reason=TEXT'",
                "receivers remove | Missing required parameter: 'NAME'",
                "node prepare --node pg1 | Missing required option: '--data=DIRECTORY'"
            })
    void shouldReportAUsageError(String line, String reported) {
        // When
        int exit = console.run(words(line));

        // Then
        assertThat(exit).isEqualTo(2);
        assertThat(console.err()).startsWith("pgbaton: ").contains(reported).endsWith(" --help\n");
        assertThat(console.err().lines()).hasSize(1);
        assertThat(console.out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "switchover --to pg4, pg4 is not in the cluster file of orders; did you mean pg1?",
        "switchover --to reports, reports is not in the cluster file of orders",
        "switchover --measure --through host=pool, orders has no primary recorded in etcd",
        "failover --force --reason x --to reports, 'orders; the declared nodes are pg1, pg2, pg3'",
        "restart --node reports, reports is not in the cluster file of orders",
        "status --cluster users, cluster users is not declared in etcd; known clusters: orders",
        "backup now, backups are not configured for cluster orders; add spec.backup",
        "backup list, backups are not configured for cluster orders; add spec.backup",
        "drill now, backups are not configured for cluster orders; add spec.backup",
        "restore --to /srv/copy --latest, backups are not configured for cluster orders",
        "site take, the cluster file of orders has no spec.sites",
        "history 7, 'cluster orders has no epoch 7; to list the epochs, run: pgbaton history'",
        "apply -f /, / cannot be read (it is a directory)"
    })
    void shouldFailWithAOneLineError(String line, String reported) {
        // When
        int exit = console.run(words(line));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).startsWith("pgbaton: ").contains(reported);
        assertThat(console.err().lines()).hasSize(1);
        assertThat(console.store.list(Key.clustersPrefix()).entries()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "switchover --measure --through host=db1 password=hush",
        "status postgresql://ann:hush@db1",
        "check host=db1 password=hush hush"
    })
    void shouldNotEchoAPassword(String line) {
        // When
        int exit = console.run(words(line));

        // Then
        assertThat(exit).isEqualTo(2);
        assertThat(console.err()).doesNotContain("hush");
    }

    @Test
    void shouldTrimWhitespaceAroundAReason() {
        // When
        console.run("hold", "--reason", " disk swap ", "--author", "ann");

        // Then
        Hold hold = console.store.get(Key.hold("orders")).orElseThrow().value();
        assertThat(hold.reason()).isEqualTo("disk swap");
    }

    @Test
    void shouldRefuseAReasonOfTwoLines() {
        // When
        int exit = console.run("hold", "--reason", "disk\nswap");

        // Then
        assertThat(exit).isEqualTo(2);
        assertThat(console.err())
                .contains("the value contains control characters; enter a single line of text");
    }

    /** Kafka refuses times before 1970. */
    @Test
    void shouldStartAtTheFirstEventIfTheRequestedTimeIsTooEarly() {
        // When
        int exit = console.run("events", "--since", "100000d");

        // Then
        assertThat(exit).isZero();
    }

    @Test
    void shouldLeaveNodeNameValidationToTheDeciderIfNoClusterFileIsStored() {
        // Given
        console.store.put(Key.topology("users"), Samples.topology());

        // When
        int exit = console.run("restart", "--node", "reports", "--cluster", "users");

        // Then
        RestartRequest asked = console.store.get(Key.restart("users")).orElseThrow().value();
        assertThat(exit).isEqualTo(1);
        assertThat(asked.node()).isEqualTo("reports");
    }

    /**
     * Splits a command line at spaces. An underscore represents an argument that is a single space.
     */
    private static String[] words(String line) {
        String[] words = line.split(" ");
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].equals("_") ? " " : words[i];
        }
        return words;
    }
}

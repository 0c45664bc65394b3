package io.pgbaton.lab.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.HostState;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.chaos.JudgedClients;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.fault.BoundaryAgent;
import io.pgbaton.lab.fault.BoundaryTrigger;
import io.pgbaton.lab.fault.ProcessFault;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.OtherMajor;
import io.pgbaton.lab.server.PostgresPrograms;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import io.pgbaton.lab.server.ServiceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests a major version upgrade while clients write, with failures along the way. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-major-upgrade")
class MajorUpgradeIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /**
     * The points in an upgrade switchover at which the decider is killed, other than {@link
     * State#EXCHANGED}. Their number must be even, so that the old version is active at the end.
     */
    private static final List<Enum<?>> FURTHER_BOUNDARIES =
            List.of(
                    RecoveryPhase.PREPARING,
                    RecoveryPhase.REVOKING,
                    RecoveryPhase.DONE,
                    State.FOLLOWING);

    /** Creates conditions that PostgreSQL prints differently after a dump and restore. */
    private static final String WRITTEN_OTHERWISE =
            """
            create table paid (id int primary key, state varchar(9),
              check (state in ('new', 'paid') and id between 1 and 9));
            create index on paid (id) where state in ('new', 'paid');
            insert into paid select g % 9 + 1, 'new' from generate_series(0, 8) g;
            create statistics known on id, state from paid;
            """;

    private static final String GROSS =
            """
            create or replace function gross(net int, vat int default 20) returns int language sql as 'select net + vat';
            """;

    /** Creates a table that only PostgreSQL 18 refuses to update once it is published. */
    private static final String UNCHANGEABLE =
            """
            create table post (id int not null, title text, slug text generated always as (lower(title)) stored);
            alter table post replica identity full;
            """;

    /** Creates objects whose rows or values are replicated only with special handling. */
    private static final String HARD_TO_FOLLOW =
            """
            create role clerk;
            create table bill (id int primary key, tenant int);
            alter table bill owner to clerk;
            alter table bill enable row level security;
            alter table bill force row level security;
            create policy own on bill using (tenant = current_setting('app.tenant')::int);
            create table format (pattern text primary key);
            insert into format values ('[A-Z]+');
            create function fits(text) returns boolean language plpgsql stable
              as 'begin return exists (select from format where $1 ~ pattern); end';
            create table product (id int primary key, code text check (fits(code)));
            create foreign data wrapper crm options (port '1', host 'a');
            create table swapped (id int primary key);
            create table staging (id int primary key);
            grant truncate on staging to app;
            create sequence invoice;
            select setval('invoice', 4711);
            """
                    + GROSS;

    /**
     * Creates tables that are compared in several chunks: one with a key whose operators come from
     * an extension, and one with an inheritance child.
     */
    private static final String HARD_TO_COMPARE =
            """
            create extension ltree;
            create table tree (path ltree, id int, note text, primary key (path, id) include (note));
            insert into tree select ('n' || g)::ltree, g from generate_series(1, 12000) g;
            create table ledger (code char(6), id int, note text, primary key (code, id));
            insert into ledger select 'c' || g % 7, g from generate_series(1, 12000) g;
            create table old_ledger (primary key (code, id)) inherits (ledger);
            insert into old_ledger values ('old', 0);
            create table jobs (id int);
            alter extension ltree add table jobs;
            create materialized view queued as select count(*) from jobs;
            create unlogged table cache (id int);
            """;

    private static final String IN_TEMPLATE = "\\connect template1\n";

    private static final String WRITES =
            "set default_transaction_read_only = off;\nset synchronous_commit = local;\n";

    private static @TempDir Path folder;
    private static BoundaryTrigger trigger;

    @RegisterExtension static final AdoptedLab LAB = new AdoptedLab(MajorUpgradeIT::withBoundaries);

    private static LabBuilder withBoundaries(LabBuilder builder) {
        trigger = new BoundaryTrigger(folder.resolve("trigger"));
        assertThat(trigger.directory().toFile().mkdir()).isTrue();
        return builder.etcd(1)
                .coordinators(2)
                .configurators(1)
                .jvmOption(ServiceKind.FAILOVER_COORDINATOR, BoundaryAgent.option(folder, trigger));
    }

    @BeforeAll
    static void installTheNextVersion() throws SQLException, IOException {
        assumeTrue(PostgresPrograms.isInstalled(18), "this machine has no PostgreSQL 18");
        for (PostgresServer node : LAB.lab().nodes()) {
            OtherMajor next = new OtherMajor(node);
            next.configure();
            // Exactly the required number of slots, which must also suffice for an aborted
            // switchover.
            Files.writeString(
                    LAB.lab().run().of(next.name()).resolve("postgresql.conf"),
                    "max_replication_slots = 6\n",
                    StandardOpenOption.APPEND);
        }
        JudgedClients.prepare(LAB.lab());
    }

    /**
     * Incompatibilities with the new version are reported before the data is copied if possible,
     * and otherwise afterwards.
     */
    @Test
    @Order(1)
    void shouldReportIncompatibilitiesWithTheNewVersion() {
        // Given
        grant();
        assertThat(LabAdoption.cli(LAB.lab(), "major-upgrade", "start", "--to", "18", "--dry-run"))
                .contains("pgbaton major-upgrade rehearse --to 18");
        superuser(UNCHANGEABLE);

        // Then
        assertThatThrownBy(MajorUpgradeIT::rehearse)
                .hasMessageContaining("table public.post: cannot update table \"post\"");
        superuser("drop table post; create table page (id int primary key, language regconfig);");
        CompletableFuture<Void> start =
                CompletableFuture.runAsync(
                        () -> pgbaton("major-upgrade", "start", "--to", "18"),
                        Thread::startVirtualThread);
        Await.until("its refusal", TIMEOUT, () -> status().contains("public.page.language"));
        Await.until(
                "the alert",
                TIMEOUT,
                () -> LabAdoption.cli(LAB.lab(), "status").contains("public.page.language"));
        pgbaton("major-upgrade", "cancel");
        assertThat(start).failsWithin(TIMEOUT);
        Await.until("nothing to be left", TIMEOUT, () -> order().hasEnded());
        superuser("drop table page;");
        grant();
        assertThat(rehearse()).contains("PostgreSQL 18 accepts the schema of orders");
    }

    @Test
    @Order(2)
    void shouldEndTheUpgradeWhenTheActiveSideFailsOver() throws SQLException {
        // Given
        grant();
        pgbaton("major-upgrade", "start", "--to", "18");
        String old = LAB.topology().primary();
        assertThatThrownBy(() -> pgbaton("switchover", "--to", standby(old)))
                .hasMessageContaining("can replicate only from " + old + ",");
        try (LoadClient load = LAB.load()) {
            // When
            LAB.lab().kill(old);

            // Then
            Await.until("another primary", TIMEOUT, () -> !LAB.topology().primary().equals(old));
            LAB.assertWritesGoOn(load, LAB.topology().primary());
        }
        Await.until("the end of the attempt", TIMEOUT, () -> order().state() != State.FOLLOWING);
        assertThat(order().answer())
                .contains("replaced " + old + " as the primary", "start the upgrade again");
        LAB.lab().restart(old);
        Await.until("nothing to be left", TIMEOUT, () -> order().hasEnded());
        assertThat(slots()).isZero();
        assertThat(on(LAB.topology().primary(), IN_TEMPLATE + "select nspname from pg_namespace;"))
                .contains("public")
                .doesNotContain("pgbaton");
    }

    /** Also kills a host and the decider while the new side is being created. */
    @Test
    @Order(3)
    void shouldRefuseToSwitchOverWhileTheSidesDiffer() {
        // Given
        superuser(WRITTEN_OTHERWISE + HARD_TO_FOLLOW + HARD_TO_COMPARE + CatalogChanges.BEFORE);
        superuser(IN_TEMPLATE + "create table seed as select 1 as id;");
        grant();
        CompletableFuture<Void> start =
                CompletableFuture.runAsync(
                        () -> pgbaton("major-upgrade", "start", "--to", "18"),
                        Thread::startVirtualThread);
        restartHostAt(UpgradeProgress.Step.WORKING, MajorUpgradeIT::hostOfTheFirst);
        restartHostAt(UpgradeProgress.Step.COPIED, MajorUpgradeIT::decider);
        assertThat(start).succeedsWithin(TIMEOUT);
        assertThat(onTheOtherSide("select 'known' from pg_statistic_ext_data;")).contains("known");

        // Then
        refusesAfter("create table late (id int primary key);", "table public.late in orders");
        onTheOtherSide("create table late (id int primary key);");
        refusesAfter("", "not replicated: rows of public.late in orders");
        superuser("drop table late;");
        onTheOtherSide("drop table late;");
        refusesAfter("grant select on paid to public;", "table public.paid in orders");
        onTheOtherSide("grant select on paid to public;");
        refusesAfter(
                "drop table swapped; create table swapped (id int primary key);",
                "not replicated: rows of public.swapped in orders");
        superuser("drop table swapped;");
        onTheOtherSide("drop table swapped;");
        onBothSides("alter foreign data wrapper crm options (set port '2');");
        onTheOtherSide(IN_TEMPLATE + WRITES + "update seed set id = 2;");
        refusesAfter(
                IN_TEMPLATE + "update seed set id = 3; grant select on seed to public;",
                "table public.seed in template1",
                "rows of public.seed in template1");
        onTheOtherSide(
                IN_TEMPLATE + WRITES + "update seed set id = 3; grant select on seed to public;");
        Path access = LAB.lab().run().of(order().first()).resolve("pg_hba.conf");
        Commands.run("sed", "-i.before", "/ app /d", access.toString());
        refusesAfter("", "no line for: host orders app");
        Commands.run("mv", access + ".before", access.toString());
    }

    @Test
    @Order(4)
    void shouldReportWhyASideDoesNotReplicate() {
        // Given
        onTheOtherSide("alter system set log_destination = syslog;\nselect pg_reload_conf();");

        // When
        superuser("insert into bill values (1, 7); insert into product values (1, 'ABC');");

        // Then
        Await.until("the failure", TIMEOUT, () -> status().contains("keeps failing"));
        onTheOtherSide("alter system reset log_destination;\nselect pg_reload_conf();");
        String complaint = "database orders: relation \"format\" does not exist";
        Await.until("the reason", TIMEOUT, () -> status().contains(complaint));
        onBothSides("alter function fits set search_path = public;");
        Await.until("it to follow", TIMEOUT, () -> status().contains("can be run now"));
        assertThat(onTheOtherSide("select tenant, code from bill, product;")).contains("7", "ABC");
    }

    /**
     * The catalogs are equal, replication reports no error, and no client has written to a row on
     * the new side.
     */
    @Test
    @Order(5)
    void shouldReportRowsThatDivergedAfterTheyWereFoundEqual() {
        // Given
        awaitTheSameRows();

        // When
        onBothSides("alter table tree add seen timestamptz default now();");

        // Then
        assertThat(status()).contains("rows of public.tree in orders");
        refusesAfter(
                """
                insert into jobs values (1);
                insert into cache values (1);
                refresh materialized view queued;
                select pg_replication_origin_create('copier');
                select pg_replication_origin_session_setup('copier');
                update only ledger set note = 'left out' where id = 1;
                select pg_replication_origin_session_reset();
                select pg_replication_origin_drop('copier');
                """,
                "rows differ or are missing on the inactive side: rows of public.cache in orders, rows of public.jobs in orders, rows of public.ledger in orders, rows of public.queued in orders, rows of public.tree in orders;");
        onBothSides("alter table tree drop seen;");
        superuser(
                "delete from jobs; delete from cache; refresh materialized view queued; update only ledger set note = null where id = 1;");
    }

    /**
     * These blockers are invisible to the catalog comparison: they are in no compared catalog, or
     * both sides made the same change.
     */
    @Test
    @Order(6)
    void shouldReportBlockersThatAroseDuringTheUpgrade() {
        // Given
        onBothSides(
                """
                create trigger twice before update on paid for each row execute function suppress_redundant_updates_trigger();
                alter table paid enable always trigger twice;
                alter role clerk password 'the same on both';
                """);

        // Then
        refusesAfter(
                """
                select lo_create(4711), pg_replication_origin_create('copier');
                select pg_create_logical_replication_slot('warehouse', 'pgoutput');
                begin; insert into format values ('[0-9]+'); prepare transaction 'its own';
                """,
                "always enabled twice on public.paid in orders",
                "password of role clerk",
                "large object 4711 in orders",
                "replication origin copier",
                "slot warehouse of database orders",
                "prepared transaction its own of database orders");
        superuser(
                """
                commit prepared 'its own';
                select lo_unlink(4711), pg_replication_origin_drop('copier'), pg_drop_replication_slot('warehouse');
                """);
        onBothSides("drop trigger twice on paid;");
        onTheOtherSide(
                on(
                        LAB.topology().primary(),
                        """
                        \\pset tuples_only on
                        select format('alter role %I password %L;', rolname, rolpassword) from pg_authid where rolname = 'clerk';
                        """));
    }

    /**
     * A change made on both sides counts as equal even if the two versions store it differently.
     */
    @Test
    @Order(7)
    void shouldAcceptChangesMadeOnBothSides() {
        // When
        onBothSides(CatalogChanges.script());

        // Then
        assertThat(status().lines().filter(line -> line.startsWith("switchover")))
                .singleElement()
                .asString()
                .doesNotContain("were made on only one side", "cannot be compared");
    }

    /** An operator accepts the differences with {@code --agree}, and the history records that. */
    @Test
    @Order(8)
    void shouldSwitchOverDespiteDifferencesThatAnOperatorAccepted() {
        // Given
        superuser("alter sequence invoice restart;" + GROSS.replace("20", "21"));
        onTheOtherSide("insert into bill values (2, 7);");
        refusesAfter("", "function public.gross(integer,integer) in orders");
        refusesAfter("", "rows of public.bill in orders");

        // When
        whileAClientTruncates(
                "major-upgrade",
                "switchover",
                "--agree",
                "function public.gross(integer,integer) in orders",
                "--agree",
                "rows of public.bill in orders");

        // Then
        assertThat(LabAdoption.cli(LAB.lab(), "history", LAB.topology().epoch().toString()))
                .contains(
                        "who accepted these differences: function public.gross(integer,integer) in orders");
        assertThat(
                        on(
                                LAB.topology().primary(),
                                "select nextval('invoice'), relforcerowsecurity, pg_current_xact_id() > '4294967296'"
                                        + " from pg_class where relname = 'bill';"))
                .containsPattern("1 \\| t +\\| t");
        assertThatThrownBy(() -> pgbaton("major-upgrade", "switchback"))
                .hasMessageContaining("function public.gross(integer,integer) in orders");
        onTheOtherSide(GROSS);
        on(LAB.topology().primary(), GROSS + "delete from bill where id = 2;");
        CompletableFuture<String> forgotten =
                CompletableFuture.supplyAsync(
                        () -> onTheOtherSide("set synchronous_commit = on;\nanalyze bill;"),
                        Thread::startVirtualThread);
        Await.until(
                "a commit that nobody confirms",
                TIMEOUT,
                () ->
                        forgotten.isDone()
                                || onTheOtherSide("select wait_event from pg_stat_activity;")
                                        .contains("SyncRep"));
        pgbaton("major-upgrade", "switchback");
        assertThat(forgotten).failsWithin(TIMEOUT);
    }

    /** Switches over and back repeatedly, killing the decider at a different point each time. */
    @Test
    @Order(9)
    void shouldLoseNothingWhicheverStepTheDeciderDiesAt() throws SQLException {
        try (JudgedClients clients = JudgedClients.start(LAB.lab(), 0)) {
            // When
            boolean there = true;
            for (Enum<?> boundary : FURTHER_BOUNDARIES) {
                switchSidesKillingDecider(there, boundary);
                clients.awaitService();
                there = !there;
            }

            // Then
            System.out.println("judged: " + clients.judge());
        }
    }

    @Test
    @Order(10)
    void shouldLoseNothingWhenTheDeciderAndThenTheNewPrimaryDie() throws SQLException {
        try (JudgedClients clients = JudgedClients.start(LAB.lab(), 1)) {
            // When
            switchSidesKillingDecider(true, State.EXCHANGED);
            clients.awaitService();
            String first = LAB.topology().primary();
            LAB.lab().kill(first.substring(0, first.indexOf('-')));

            // Then
            Await.until("another primary", TIMEOUT, () -> !LAB.topology().primary().equals(first));
            clients.awaitService();
            System.out.println("judged: " + clients.judge());
        }
        Await.until("the way back to be lost", TIMEOUT, () -> order().state() == State.LOST);
    }

    /** Kills and restarts a host when the new side's first node reaches the given step. */
    private static void restartHostAt(UpgradeProgress.Step step, Supplier<String> host) {
        Await.until(
                "a node that is " + step,
                TIMEOUT,
                () ->
                        LAB.etcd()
                                .get(Key.majorUpgrade(LabClusterFile.CLUSTER))
                                .filter(upgrade -> !upgrade.hasEnded())
                                .filter(upgrade -> first(upgrade, step))
                                .isPresent());
        String dead = host.get();
        LAB.lab().kill(dead);
        LAB.lab().start(dead);
    }

    private static boolean first(MajorUpgrade upgrade, UpgradeProgress.Step step) {
        return LAB.etcd()
                .get(Key.upgraded(LabClusterFile.CLUSTER, upgrade.first()))
                .filter(progress ->
                        progress.order().equals(upgrade.id()) && progress.step() == step)
                .isPresent();
    }

    private static String hostOfTheFirst() {
        return order().first().replace("-18", "");
    }

    private static String decider() {
        return LAB.etcd().get(Key.decider(LabClusterFile.CLUSTER)).orElseThrow().id();
    }

    private static String rehearse() {
        Path sockets = LAB.lab().run().of(LAB.topology().primary()).resolve("sockets");
        return LabAdoption.cli(
                LAB.lab(),
                Map.of("PGHOST", sockets.toString(), "PGUSER", "postgres"),
                "major-upgrade",
                "rehearse",
                "--to",
                "18");
    }

    /**
     * Runs a command while a client repeatedly truncates a table. TRUNCATE writes to the catalogs,
     * so they are compared again while clients wait.
     */
    private static void whileAClientTruncates(String... command) {
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> client =
                CompletableFuture.runAsync(
                        () -> {
                            try (Connection pool = LAB.lab().pgbouncer().connect(new Properties());
                                    Statement statement = pool.createStatement()) {
                                while (!done.get()) {
                                    statement.execute("truncate staging");
                                }
                            } catch (SQLException e) {
                                throw new IllegalStateException(e);
                            }
                        },
                        Thread::startVirtualThread);
        try {
            pgbaton(command);
        } finally {
            done.set(true);
        }
        assertThat(client).succeedsWithin(TIMEOUT);
    }

    private static void awaitTheSameRows() {
        Pattern all = Pattern.compile("same rows +in (\\d+) of \\1 tables");
        Await.until("all rows to be compared", TIMEOUT, () -> all.matcher(status()).find());
    }

    private static void onBothSides(String sql) {
        onTheOtherSide(sql);
        superuser(sql);
    }

    private static void refusesAfter(String change, String... named) {
        superuser(change);
        assertThatThrownBy(() -> pgbaton("major-upgrade", "switchover"))
                .hasMessageContainingAll(named);
    }

    private static String onTheOtherSide(String sql) {
        return on(order().first(), sql);
    }

    /** Runs SQL on a node even if it is read-only, as an operator does to change both sides. */
    private static String on(String node, String sql) {
        Path sockets = LAB.lab().run().of(node).resolve("sockets");
        return Commands.runAsPostgres(
                WRITES + sql,
                List.of(
                        "psql",
                        "-Xqv",
                        "ON_ERROR_STOP=1",
                        "-h",
                        sockets.toString(),
                        "-p",
                        node.endsWith("-18") ? "5433" : "5432",
                        "orders"));
    }

    private static void switchSidesKillingDecider(boolean there, Enum<?> boundary) {
        trigger.arm(boundary, ProcessFault.KILLED);
        pgbaton("major-upgrade", there ? "switchover" : "switchback");
        assertThat(LAB.topology().primary().endsWith("-18")).as("%s", boundary).isEqualTo(there);
        String dead = trigger.victim().orElseThrow().instance();
        Await.until("its end", TIMEOUT, () -> LAB.lab().state(dead) == HostState.DOWN);
        LAB.lab().start(dead);
    }

    private static String status() {
        return LabAdoption.cli(LAB.lab(), "major-upgrade", "status");
    }

    private static String standby(String primary) {
        return LAB.lab().nodes().stream()
                .map(PostgresServer::name)
                .filter(node -> !node.equals(primary))
                .findFirst()
                .orElseThrow();
    }

    private static void grant() {
        superuser(LabAdoption.cli(LAB.lab(), "major-upgrade", "grants"));
    }

    private static void superuser(String sql) {
        LAB.lab().node(LAB.topology().primary()).asSuperuser("\\connect orders\n" + sql);
    }

    private static void pgbaton(String... command) {
        System.out.println(LabAdoption.cli(LAB.lab(), command));
    }

    private static MajorUpgrade order() {
        return LAB.etcd().get(Key.majorUpgrade(LabClusterFile.CLUSTER)).orElseThrow();
    }

    private static int slots() throws SQLException {
        try (Connection connection =
                        LAB.lab().node(LAB.topology().primary()).connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "select count(*) from pg_replication_slots"
                                        + " where slot_name !~ '^pgbaton_[0-9]+_'")) {
            row.next();
            return row.getInt(1);
        }
    }
}

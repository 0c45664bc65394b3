package io.pgbaton.lab.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.server.Secrets.Role;
import io.pgbaton.operations.upgrade.UpgradeFinding;
import io.pgbaton.operations.upgrade.UpgradeGrants;
import io.pgbaton.operations.upgrade.UpgradePrecheck;
import io.pgbaton.operations.upgrade.UpgradeSurvey;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Creates each obstacle to a major upgrade on a real server, checks that it is reported, and
 * removes it as the report advises.
 */
@Tag("long-major-upgrade")
class ObstacleIT {

    private static final Vertx VERTX = Vertx.vertx();
    private static final String ORDERS = "\\connect orders\n";

    private static Lab lab;
    private static ClusterSpec spec;

    /**
     * The SQL that creates an obstacle, and the SQL that removes it.
     *
     * @param names text expected in each of the reported names
     */
    private record Case(String put, List<String> names, String mend) {

        static Case inOrders(String put, String name, String mend) {
            return new Case(ORDERS + put, List.of(name), ORDERS + mend);
        }
    }

    @BeforeAll
    static void startLab() throws IOException {
        lab = Lab.builder().nodes(2).start();
        lab.stop("pg2");
        spec =
                ClusterSpecReader.read(
                        Files.readString(LabClusterFile.write(lab, "15m")),
                        "the lab's cluster file");
        asSuperuser(grants());
    }

    private static String grants() {
        return UpgradeGrants.script(
                Role.CONTROL.user(), List.of("orders", "postgres"), List.of("template1"));
    }

    @AfterAll
    static void closeLab() {
        lab.close();
        VERTX.close();
    }

    @Test
    void shouldFindNoObstacleForPlainTables() throws NodeException {
        // Given
        asSuperuser(
                ORDERS
                        + """
                        create table plain (id bigint generated always as identity primary key, note json);
                        create table parts (id int, at date, primary key (id, at)) partition by range (at);
                        create table parts_1 partition of parts default;
                        create table whole (tags text[], state varchar(9), at timestamptz);
                        alter table whole replica identity full;
                        create view all_plain as select * from plain;
                        """);

        // When
        UpgradeSurvey survey = survey();

        // Then
        assertThat(survey.findings()).isEmpty();
        assertThat(survey.hasNoBlockers()).isTrue();
        assertThat(survey.major()).isEqualTo(17);
    }

    @ParameterizedTest
    @EnumSource
    void shouldReportEachObstacleWithARemedyThatWorks(UpgradePrecheck precheck)
            throws NodeException {
        // Given
        Case given = given(precheck);
        apply(precheck, given.put());

        // When
        List<UpgradeFinding> found = survey().findings();

        // Then
        assertThat(found)
                .filteredOn(finding -> finding.obstacle() == precheck)
                .singleElement()
                .satisfies(finding ->
                        assertThat(finding.names())
                                .hasSameSizeAs(given.names())
                                .zipSatisfy(
                                        given.names(),
                                        (name, part) -> assertThat(name).contains(part)));
        apply(precheck, given.mend());
        assertThat(survey().findings()).isEmpty();
    }

    private static Case given(UpgradePrecheck precheck) {
        return switch (precheck) {
            case NOT_LOGICAL ->
                    new Case(
                            "alter system set wal_level = replica;",
                            List.of("replica"),
                            "alter system reset wal_level;");
            case FEW_SLOTS ->
                    new Case(
                            """
                            select pg_create_physical_replication_slot('pgbaton_1_pg' || n) from generate_series(2, 3) n;
                            alter system set max_replication_slots = 5;
                            """,
                            List.of("max_replication_slots is 5, 6 are needed"),
                            """
                            select pg_drop_replication_slot(slot_name) from pg_replication_slots;
                            alter system reset max_replication_slots;
                            """);
            case FEW_SENDERS ->
                    new Case(
                            "alter system set max_wal_senders = 3;",
                            List.of("max_wal_senders is 3, 4 are needed"),
                            "alter system reset max_wal_senders;");
            case LOCK_TABLE ->
                    new Case(
                            "alter system set max_locks_per_transaction = 100;",
                            List.of("max_locks_per_transaction is 100"),
                            "alter system reset max_locks_per_transaction;");
            case FEW_WORKERS ->
                    new Case(
                            "alter system set max_logical_replication_workers = 1;",
                            List.of("max_logical_replication_workers is 1, 2 are needed"),
                            "alter system reset max_logical_replication_workers;");
            case LOGICAL_SLOT ->
                    Case.inOrders(
                            "select pg_create_logical_replication_slot('warehouse', 'pgoutput');",
                            "warehouse of database orders",
                            "select pg_drop_replication_slot('warehouse');");
            case PREPARED_TRANSACTION ->
                    Case.inOrders(
                            "begin; create table later (id int primary key); prepare transaction 'its own';",
                            "its own of database orders",
                            "rollback prepared 'its own';");
            case ORIGIN ->
                    Case.inOrders(
                            "select pg_replication_origin_create('pgcopydb');",
                            "pgcopydb",
                            "select pg_replication_origin_drop('pgcopydb');");
            case TABLESPACE ->
                    new Case(
                            "set allow_in_place_tablespaces = on;\ncreate tablespace \"Fast disk\" location '';",
                            List.of("Fast disk"),
                            "drop tablespace \"Fast disk\";");
            case CLOSED_DATABASE ->
                    new Case(
                            "create database archive allow_connections false;",
                            List.of("archive"),
                            "drop database archive;");
            case LIMITED_SLOTS ->
                    new Case(
                            "alter system set max_slot_wal_keep_size = '1GB';",
                            List.of("1GB"),
                            "alter system reset max_slot_wal_keep_size;");
            case UNSEEN ->
                    new Case(
                            "revoke connect on database orders from public;",
                            List.of("permission denied for database"),
                            "grant connect on database orders to public;");
            case UNSEEN_TEMPLATE ->
                    new Case(
                            "revoke connect on database template1 from public;",
                            List.of("permission denied for database"),
                            "grant connect on database template1 to public;");
            case NO_FUNCTIONS ->
                    Case.inOrders(
                            "drop schema pgbaton_upgrade cascade;",
                            "pgbaton_upgrade.publish",
                            grants());
            case NO_KEY ->
                    new Case(
                            ORDERS
                                    + """
                                    create table "Log" (at timestamptz);
                                    create table late (id int primary key deferrable);
                                    create table mute (id int primary key);
                                    alter table mute replica identity nothing;
                                    """,
                            List.of("public.\"Log\"", "public.late", "public.mute"),
                            ORDERS
                                    + """
                                    alter table "Log" replica identity full;
                                    alter table late replica identity full;
                                    alter table mute replica identity default;
                                    """);
            case NO_EQUALITY ->
                    new Case(
                            ORDERS
                                    + """
                                    create table places (at point, notes json[], name varchar);
                                    alter table places replica identity full;
                                    """,
                            List.of("public.places.at", "public.places.notes"),
                            ORDERS + "alter table places drop at, drop notes;");
            case GENERATED_KEY ->
                    new Case(
                            ORDERS
                                    + """
                                    create table post (id int not null, title text, slug text generated always as (lower(title)) stored);
                                    alter table post replica identity full;
                                    create table member (id int not null, double int generated always as (id * 2) stored primary key);
                                    """,
                            List.of("public.member.double", "public.post.slug"),
                            ORDERS
                                    + """
                                    create unique index post_id on post (id);
                                    alter table post replica identity using index post_id;
                                    create unique index member_id on member (id);
                                    alter table member replica identity using index member_id;
                                    """);
            case LARGE_OBJECT ->
                    Case.inOrders(
                            "select lo_create(4711);", "1 of them", "select lo_unlink(4711);");
            case SUBSCRIPTION ->
                    Case.inOrders(
                            """
                            create subscription prices connection 'dbname=prices' publication prices
                              with (connect = false, slot_name = none);
                            """,
                            "prices",
                            "drop subscription prices;");
            case FIRES_ALWAYS ->
                    Case.inOrders(
                            """
                            create table bill (id int primary key);
                            create function count_it() returns trigger language plpgsql as 'begin return new; end';
                            create trigger counts before insert on bill for each row execute function count_it();
                            alter table bill enable always trigger counts;
                            """,
                            "counts on public.bill",
                            "alter table bill enable trigger counts;");
            case UNLOGGED ->
                    Case.inOrders(
                            "create unlogged table cache (id int);",
                            "public.cache",
                            "drop table cache;");
            case MATERIALIZED ->
                    Case.inOrders(
                            "create materialized view sums as select 1 as one;",
                            "public.sums",
                            "drop materialized view sums;");
            case EXTENSION ->
                    Case.inOrders(
                            "create extension pg_trgm;", "pg_trgm 1", "drop extension pg_trgm;");
            case EXTENSION_DATA ->
                    Case.inOrders(
                            "create table jobs (id int); alter extension plpgsql add table jobs;",
                            "jobs",
                            "alter extension plpgsql drop table jobs; drop table jobs;");
            case STORED_WORDS ->
                    new Case(
                            """
                            create database words template template0 locale_provider builtin builtin_locale 'C.UTF-8' lc_ctype 'C';
                            %s
                            \\connect words
                            create table pages (id int primary key, text text, words tsvector);
                            """
                                    .formatted(
                                            UpgradeGrants.script(
                                                    Role.CONTROL.user(),
                                                    List.of("words"),
                                                    List.of())),
                            List.of("public.pages.words"),
                            "drop database words with (force);");
            case TRANSACTION_NUMBERS ->
                    Case.inOrders(
                            "create table outbox (id int primary key, at xid8);",
                            "public.outbox.at",
                            "drop table outbox;");
        };
    }

    private static void apply(UpgradePrecheck precheck, String statements) {
        switch (precheck) {
            case NOT_LOGICAL, FEW_SLOTS, FEW_SENDERS, FEW_WORKERS, LOCK_TABLE ->
                    restartWith(statements);
            default -> asSuperuser(statements + "\nselect pg_reload_conf();\n");
        }
    }

    private static void restartWith(String statements) {
        asSuperuser(statements + "\n");
        lab.stop("pg1");
        lab.start("pg1");
    }

    private static void asSuperuser(String statements) {
        lab.node("pg1").asSuperuser(statements);
    }

    private static UpgradeSurvey survey() throws NodeException {
        return UpgradeSurvey.of(
                new PgDialer(VERTX), spec, spec.nodeOrThrow("pg1"), Duration.ofSeconds(5));
    }
}

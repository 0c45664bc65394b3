package io.pgbaton.operations.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GrantsTest {

    private static final ClusterSpec.Credentials ROLES =
            new ClusterSpec.Credentials(
                    new ClusterSpec.Role("ctl", Path.of("/c")),
                    new ClusterSpec.Role("Mon-1", Path.of("/m")),
                    new ClusterSpec.Replication("repl", Path.of("/r")));

    @Test
    void shouldKnowEveryStatementOfTheScript() {
        // When
        List<String> others =
                Grants.statements().stream()
                        .filter(s -> s.startsWith("grant") || s.startsWith("alter"))
                        .filter(s -> Grants.countMatchingForms(s) != 1)
                        .toList();

        // Then
        assertThat(others).isEmpty();
        assertThat(Grants.statements()).noneMatch(s -> s.contains("--")).hasSizeGreaterThan(15);
    }

    @Test
    void shouldListEachPrivilegeSeparately() {
        // When
        List<String> statements = Grants.of(ROLES).stream().map(Grants.Grant::statement).toList();

        // Then
        assertThat(statements)
                .doesNotHaveDuplicates()
                .contains(
                        "alter role ctl replication",
                        "alter role repl replication",
                        "grant alter system on parameter primary_conninfo to ctl",
                        "grant alter system on parameter default_transaction_read_only to ctl",
                        "grant alter system on parameter pgbaton.promised to ctl",
                        "grant execute on function pg_promote(boolean, integer) to ctl",
                        "grant execute on function pg_wal_replay_resume() to ctl",
                        "grant select on pg_file_settings to ctl",
                        "grant pg_signal_backend to ctl",
                        "alter table pgbaton.epoch owner to ctl",
                        "grant execute on function pgbaton.terminate_clients() to ctl",
                        "grant usage on schema pgbaton to \"Mon-1\"",
                        "grant update on pgbaton.heartbeat to \"Mon-1\"",
                        "grant pg_read_all_stats to \"Mon-1\"");
    }

    @Test
    void shouldNotRequireSettingsThatAnOlderScriptOmitted() {
        // When
        List<Grants.Grant> grants = Grants.of(ROLES);

        // Then
        assertThat(grants).noneMatch(g -> g.statement().contains("log_statement"));
    }

    @Test
    void shouldNotRequireWhatOnlyTheCurrentScriptGrants() {
        // When
        List<Grants.Grant> grants =
                Stream.concat(Grants.of(ROLES).stream(), Grants.recommended(ROLES).stream())
                        .toList();

        // Then
        assertThat(grants)
                .extracting(Grants.Grant::statement)
                .noneMatch(s ->
                        s.matches(
                                ".*(unusable_files|pg_ident|test_replication_login|locate_server|library_files|pg_checkpoint to ctl).*"));
    }

    @Test
    void shouldQueryWhetherTheRoleHasThePrivilege() {
        // When
        List<Grants.Grant> grants = Grants.of(ROLES);

        // Then
        assertThat(grants)
                .contains(
                        new Grants.Grant(
                                "grant execute on function pg_promote(boolean, integer) to ctl",
                                "coalesce((select has_function_privilege(r.oid,"
                                        + " to_regprocedure('pg_promote(boolean, integer)'),"
                                        + " 'execute') from pg_roles r where r.rolname = 'ctl'),"
                                        + " false)"),
                        new Grants.Grant(
                                "grant insert on pgbaton.heartbeat to \"Mon-1\"",
                                "coalesce((select has_table_privilege(r.oid,"
                                        + " to_regclass('pgbaton.heartbeat'), 'insert') from"
                                        + " pg_roles r where r.rolname = 'Mon-1'), false)"));
    }

    @Test
    void shouldRequireAGrantOnlyOnTheVersionsThatNeedIt() {
        Map<String, String> checks =
                Grants.of(ROLES).stream()
                        .collect(Collectors.toMap(Grants.Grant::statement, Grants.Grant::check));

        assertThat(checks.get("grant pg_use_reserved_connections to ctl"))
                .startsWith("(not (current_setting('server_version_num')::int >= 160000) or ");
        assertThat(checks.get("grant pg_checkpoint to repl"))
                .startsWith("(not (current_setting('server_version_num')::int < 160000) or ");
    }
}

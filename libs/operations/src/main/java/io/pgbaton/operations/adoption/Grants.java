package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code grants.sql} into individual grants, each of one privilege to one role. The script
 * is the only list of privileges, so adoption verifies exactly what a DBA runs.
 */
public final class Grants {

    private static final String SCRIPT = "/io/pgbaton/share/grants.sql";
    private static final Pattern COMMENT = Pattern.compile("(?m)^--.*$");

    /** Matches a block that runs one grant only on some versions of PostgreSQL. */
    private static final Pattern CONDITIONAL =
            Pattern.compile("if (?<condition>.+) then\\s+(?<grant>grant [^;]+);\\s+end if;");

    private static final Pattern BODY = Pattern.compile("(?s)\\$\\$.*?\\$\\$");

    /**
     * Matches the commas that separate list items, but not those between a function's arguments.
     */
    private static final Pattern COMMA = Pattern.compile(",\\s*(?![^(]*\\))");

    /**
     * The forms of statement that grant something in {@code grants.sql}. Each form has a pattern
     * that matches it in the script, a template for granting a single privilege, and an SQL
     * expression that tests the privilege for {@code r}, a row of pg_roles. The expression is null
     * if the object does not exist. Names in braces are replaced by the pattern's groups.
     */
    private enum Form {
        REPLICATION(
                "alter role (?<role>\\S+) (?<what>replication)",
                "alter role {role} replication",
                "r.rolreplication or r.rolsuper"),
        OWNER(
                "alter table (?<on>\\S+) (?<what>owner) to (?<role>\\S+)",
                "alter table {on} owner to {role}",
                "(select pg_has_role(r.oid, c.relowner, 'usage') from pg_class c where c.oid"
                        + " = to_regclass({on}))"),
        DATABASE(
                "grant connect on database (?<what>\\S+) to (?<role>\\S+)",
                "grant connect on database {what} to {role}",
                "has_database_privilege(r.oid, {what}, 'connect')"),
        PARAMETER(
                "grant alter system on parameter (?<what>.+) to (?<role>\\S+)",
                "grant alter system on parameter {what} to {role}",
                "has_parameter_privilege(r.oid, {what}, 'alter system')"),
        FUNCTION(
                "grant execute on function (?<what>.+) to (?<role>\\S+)",
                "grant execute on function {what} to {role}",
                "has_function_privilege(r.oid, to_regprocedure({what}), 'execute')"),
        SCHEMA(
                "grant (?<what>usage) on schema (?<on>\\S+) to (?<role>\\S+)",
                "grant usage on schema {on} to {role}",
                "has_schema_privilege(r.oid, to_regnamespace({on}), 'usage')"),
        TABLE(
                "grant (?<what>[a-z, ]+) on (?<on>\\S+) to (?<role>\\S+)",
                "grant {what} on {on} to {role}",
                "has_table_privilege(r.oid, to_regclass({on}), {what})"),
        MEMBERSHIP(
                "grant (?<what>pg_\\w+(?:, pg_\\w+)*) to (?<role>\\S+)",
                "grant {what} to {role}",
                "pg_has_role(r.oid, (select m.oid from pg_roles m where m.rolname = {what}),"
                        + " 'usage')");

        private final Pattern pattern;
        private final String statement;
        private final String check;

        Form(String pattern, String statement, String check) {
            this.pattern = Pattern.compile(pattern);
            this.statement = statement;
            this.check = check;
        }

        String statement(String what, String on, String role) {
            return filled(statement, what, on).replace("{role}", role);
        }

        String check(String what, String on) {
            return filled(check, Sql.literal(what), Sql.literal(on));
        }

        private static String filled(String template, String what, String on) {
            return template.replace("{what}", what).replace("{on}", on);
        }
    }

    /**
     * One privilege of one role.
     *
     * @param statement the SQL that grants the privilege; a superuser runs it on the primary, in
     *     database postgres
     * @param check an SQL expression that is true if the role has the privilege, or does not need
     *     it on that server's version
     */
    public record Grant(String statement, String check) {}

    private Grants() {}

    /** Returns the grants that pgbaton's roles must have in this cluster. */
    public static List<Grant> of(ClusterSpec.Credentials credentials) {
        // Without this grant, a switchover only omits its checkpoints.
        Grant checkpoint = parse("grant pg_checkpoint to ${control}", credentials).getFirst();
        return all(credentials).stream()
                .filter(grant ->
                        !isRecommended(grant) && !isOptional(grant) && !grant.equals(checkpoint))
                .toList();
    }

    /** Returns the grants that are recommended, but not required to adopt a cluster. */
    public static List<Grant> recommended(ClusterSpec.Credentials credentials) {
        return all(credentials).stream().filter(Grants::isRecommended).toList();
    }

    /**
     * Returns the statements of the grants without which the control role cannot change a node at
     * all.
     */
    public static List<String> neededToChange(ClusterSpec.Credentials credentials) {
        String control = quoted(credentials.control().user());
        return of(credentials).stream()
                .map(Grant::statement)
                .filter(s ->
                        s.endsWith(" to " + control)
                                || s.equals("alter role " + control + " replication"))
                .filter(s -> !s.contains("pgbaton.restore_command") && !s.contains("reserved"))
                .toList();
    }

    private static boolean isRecommended(Grant grant) {
        return grant.statement().contains("pg_hba_file_rules")
                || grant.statement().contains("pg_ls_waldir");
    }

    /**
     * Returns whether the only effect of omitting the grant is that a check reports its result as
     * unknown, that logical consumers are not managed, that subscriptions get the standbys'
     * timeout, that nodes wait for etcd, or that {@code pgbaton cluster remove} is refused.
     */
    private static boolean isOptional(Grant grant) {
        return Stream.of(
                        "pg_ident_file_mappings",
                        "test_replication_login",
                        "locate_server",
                        "library_files",
                        "unusable_files",
                        "pgbaton.removed",
                        "pgbaton.topology",
                        "pgbaton.start_override",
                        "terminate_consumers",
                        "synchronized_standby_slots",
                        "wal_receiver_timeout")
                .anyMatch(grant.statement()::contains);
    }

    private static List<Grant> all(ClusterSpec.Credentials credentials) {
        List<Grant> all = new ArrayList<>();
        statements().forEach(statement -> all.addAll(parse(statement, credentials)));
        Matcher block = CONDITIONAL.matcher(script());
        while (block.find()) {
            for (Grant grant : parse(block.group("grant"), credentials)) {
                all.add(
                        new Grant(
                                grant.statement(),
                                "(not (%s) or %s)"
                                        .formatted(block.group("condition"), grant.check())));
            }
        }
        return all;
    }

    private static List<Grant> parse(String statement, ClusterSpec.Credentials credentials) {
        UnaryOperator<String> name =
                placeholder ->
                        switch (placeholder) {
                            case "${control}" -> credentials.control().user();
                            case "${monitor}" -> credentials.monitor().user();
                            case "${replication}" -> credentials.replication().user();
                            default -> placeholder;
                        };
        List<Grant> all = new ArrayList<>();

        for (Form form : Form.values()) {
            Matcher matcher = form.pattern.matcher(statement);
            if (matcher.matches()) {
                String role = name.apply(matcher.group("role"));
                String on = group(matcher, "on");
                for (String what : COMMA.split(matcher.group("what"))) {
                    all.add(grant(form, what, on == null ? "" : on, role));
                }
                break;
            }
        }
        return all;
    }

    private static Grant grant(Form form, String what, String on, String role) {
        return new Grant(
                form.statement(what, on, quoted(role)),
                "coalesce((select "
                        + form.check(what, on)
                        + " from pg_roles r where r.rolname = "
                        + Sql.literal(role)
                        + "), false)");
    }

    private static @Nullable String group(Matcher matcher, String name) {
        return matcher.namedGroups().containsKey(name) ? matcher.group(name) : null;
    }

    private static String quoted(String role) {
        return role.matches("[a-z_][a-z0-9_]*") ? role : '"' + role + '"';
    }

    /**
     * Returns how many {@link Form}s match a statement. A statement that grants something must
     * match exactly one.
     */
    static long countMatchingForms(String statement) {
        return Arrays.stream(Form.values())
                .filter(form -> form.pattern.matcher(statement).matches())
                .count();
    }

    /** Returns the script's statements, each on one line, without comments and function bodies. */
    static List<String> statements() {
        String script = BODY.matcher(COMMENT.matcher(script()).replaceAll("")).replaceAll("''");
        return Arrays.stream(script.split(";"))
                .map(s -> s.strip().replaceAll("\\s+", " "))
                .filter(s -> !s.isEmpty())
                .toList();
    }

    private static String script() {
        try (InputStream in = Grants.class.getResourceAsStream(SCRIPT)) {
            if (in == null) {
                throw new IllegalStateException("missing resource " + SCRIPT);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + SCRIPT, e);
        }
    }
}

package io.pgbaton.operator.postgres;

import io.pgbaton.cluster.access.ScramSecret;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.BatonClusterSpec.Database;
import io.pgbaton.operator.resource.BatonClusterSpec.Role;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the psql script that creates a resource's roles, databases and extensions. The primary's
 * pod runs it as the superuser. It can be repeated, and drops nothing.
 */
public final class DatabaseScript {

    /**
     * The comment that marks the roles that a resource has declared. It is stored in the database,
     * so it must never change.
     */
    private static final String MARK = "declared in the BatonCluster resource";

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]*");

    private DatabaseScript() {}

    /**
     * Returns the script. It contains no clear-text password, because statements can be logged.
     *
     * @param passwords the password of each role that can log in
     * @param salt a text that is constant for the cluster, so that an unchanged password gives an
     *     unchanged script
     */
    public static String of(BatonClusterSpec spec, Map<String, String> passwords, String salt) {
        List<Role> roles = DeclaredRoles.of(spec).all();
        Map<String, Database> databases = new LinkedHashMap<>();
        databases.put(spec.database(), new Database(spec.database(), Roles.APPLICATION, List.of()));
        spec.databases().forEach(database -> databases.put(database.name(), database));

        StringBuilder script = new StringBuilder("begin;\n");
        script.append(
"""
select format('alter role %%I nologin', rolname) from pg_roles
 where shobj_description(oid, 'pg_authid') = '%s' and rolname <> all ('{%s}') \\gexec
"""
                        .formatted(MARK, quoted(roles.stream().map(Role::name))));
        roles.forEach(role -> script.append(role(role, passwords.get(role.name()), salt)));
        roles.stream()
                .filter(role -> !role.memberOf().isEmpty())
                .forEach(
                        role ->
                                script.append(
                                        "grant %s to \"%s\";\n"
                                                .formatted(
                                                        quoted(role.memberOf().stream()),
                                                        name(role.name()))));
        script.append("commit;\n");
        databases.values().forEach(database -> script.append(database(database)));
        // Extensions come last, because they are the most likely to fail.
        databases.values().stream()
                .filter(database -> !database.extensions().isEmpty())
                .forEach(database -> script.append(extensions(database)));
        return script.toString();
    }

    private static String role(Role role, @Nullable String password, String salt) {
        String login =
                password == null
                        ? "nologin"
                        : "login password '"
                                + ScramSecret.of(password, salt + role.name(), ScramSecret.USUAL)
                                        .text()
                                + "'";
        return
"""
select 'create role "%1$s"' where to_regrole('"%1$s"') is null \\gexec
alter role "%1$s" nosuperuser %2$s connection limit %3$d;
comment on role "%1$s" is '%4$s';
select format('revoke %%s from "%1$s"', roleid::regrole) from pg_auth_members
 where member = '"%1$s"'::regrole and pg_get_userbyid(roleid) <> all ('{%5$s}') \\gexec
"""
                .formatted(
                        name(role.name()),
                        login,
                        role.connectionLimit(),
                        MARK,
                        quoted(role.memberOf().stream()));
    }

    private static String database(Database database) {
        return
"""
select 'create database "%1$s" template template0' where not exists (select from pg_database where datname = '%1$s') \\gexec
alter database "%1$s" owner to "%2$s";
"""
                .formatted(name(database.name()), name(database.owner()));
    }

    private static String extensions(Database database) {
        return database.extensions().stream()
                .map(
                        extension ->
                                "create extension if not exists \""
                                        + name(extension)
                                        + "\" cascade;\n")
                .collect(Collectors.joining("", "\\connect " + name(database.name()) + "\n", ""));
    }

    private static String quoted(Stream<String> names) {
        return names.map(name -> '"' + name(name) + '"').collect(Collectors.joining(","));
    }

    /**
     * Returns a name that needs no escaping. The CRD allows no other, but a superuser's script must
     * not rely on that.
     */
    private static String name(String text) {
        if (!NAME.matcher(text).matches()) {
            throw NotAccepted.invalid(
                    "spec",
                    "\""
                            + text
                            + "\" is not a valid name; use lower-case letters, digits and underscores");
        }
        return text;
    }
}

package io.pgbaton.operator.postgres;

import io.pgbaton.cluster.access.ScramSecret;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.BatonClusterSpec.Database;
import io.pgbaton.operator.resource.BatonClusterSpec.Role;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    /**
     * The comment with which k8s/images/pgbaton-initialize marks the database that an import will
     * replace.
     */
    private static final String PLACEHOLDER = "waiting for spec.import";

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]*");

    /**
     * grants.sql does not allow this parameter, because the value minimal ends replication. The
     * operator refuses that value.
     */
    private static final String WAL_LEVEL_GRANT =
            "grant alter system on parameter wal_level to " + Roles.CONTROL + ";\n";

    /** The grants for failover slots, which a cluster that an earlier release created lacks. */
    private static final String FAILOVER_SLOT_GRANTS =
"""
select format('grant alter system on parameter %%s to %s', name) from pg_settings
 where name in ('sync_replication_slots', 'synchronized_standby_slots') \\gexec
"""
                    .formatted(Roles.CONTROL);

    private DatabaseScript() {}

    /**
     * Returns the script that sets the parameters of a new cluster before its first start. It acts
     * as the control role, so it sets only what the coordinator may set.
     */
    public static String initialParameters(Map<String, String> parameters) {
        StringBuilder script =
                new StringBuilder(WAL_LEVEL_GRANT + "set role " + Roles.CONTROL + ";\n");
        parameters.forEach((name, value) ->
                script.append(
                        Parameters.arguments(name, value).stream()
                                .map(text -> "'" + text.replace("'", "''") + "'")
                                .collect(
                                        Collectors.joining(
                                                ", ",
                                                "alter system set \""
                                                        + name.replace("\"", "\"\"")
                                                        + "\" = ",
                                                ";\n"))));
        return script.toString();
    }

    /**
     * Returns the script. It contains no clear-text password, because statements can be logged.
     *
     * @param passwords the password of each role that can log in
     * @param salt a text that is constant for the cluster, so that an unchanged password gives an
     *     unchanged script
     * @param importing whether the pods have the files of an import
     */
    public static String of(
            BatonClusterSpec spec, Map<String, String> passwords, String salt, boolean importing) {
        List<Role> roles = DeclaredRoles.of(spec).all();
        Map<String, Database> databases = new LinkedHashMap<>();
        databases.put(spec.database(), new Database(spec.database(), Roles.APPLICATION, List.of()));
        spec.databases().forEach(database -> databases.put(database.name(), database));

        StringBuilder script =
                new StringBuilder(WAL_LEVEL_GRANT + FAILOVER_SLOT_GRANTS + "begin;\n");
        script.append(
"""
select format('alter role %%I nologin', rolname) from pg_roles
 where shobj_description(oid, 'pg_authid') = '%s' and rolname <> all ('{%s}') \\gexec
"""
                        .formatted(MARK, quoted(roles.stream().map(Role::name))));
        roles.forEach(role -> script.append(role(role, passwords.get(role.name()), salt)));
        roles.stream()
                .filter(role -> !role.memberOf().isEmpty())
                .forEach(role ->
                        script.append(
                                "grant %s to \"%s\";\n"
                                        .formatted(
                                                quoted(role.memberOf().stream()),
                                                name(role.name()))));
        script.append("commit;\n");
        databases.values().forEach(database -> script.append(database(database)));
        if (!importing) {
            script.append(
"""
do $$ begin
  if exists (select from pg_database where datname = '%s' and shobj_description(oid, 'pg_database') = '%s') then
    raise 'the import is incomplete; add spec.import again';
  end if;
end $$;
"""
                            .formatted(name(spec.database()), PLACEHOLDER));
        }
        // Extensions come last, because they are the most likely to fail.
        databases.values().stream()
                .filter(database -> !database.extensions().isEmpty())
                .forEach(database -> script.append(extensions(database)));
        return script.toString();
    }

    /**
     * Returns the statements that set the passwords of pgbaton's own roles. They wait for no
     * standby, because none may be able to log in yet. A new primary runs them again.
     */
    public static String ownPasswords(Map<String, String> passwords, String salt) {
        return Stream.of(Roles.CONTROL, Roles.MONITOR, Roles.REPLICATION)
                .map(role ->
                        "alter role "
                                + role
                                + " "
                                + password(role, Objects.requireNonNull(passwords.get(role)), salt)
                                + ";\n")
                .collect(
                        Collectors.joining(
                                "",
                                "begin;\nset local synchronous_commit = local;\n",
                                "commit;\n"));
    }

    private static String password(String role, String password, String salt) {
        return "password '"
                + ScramSecret.of(password, salt + role, ScramSecret.DEFAULT_ITERATIONS).text()
                + "'";
    }

    private static String role(Role role, @Nullable String password, String salt) {
        String login =
                password == null ? "nologin" : "login " + password(role.name(), password, salt);
        return
"""
select 'create role "%1$s"' where to_regrole('"%1$s"') is null \\gexec
alter role "%1$s" %2$s connection limit %3$d;
comment on role "%1$s" is '%4$s';
select format('revoke %%s from "%1$s"', roleid::regrole) from pg_auth_members
 where member = '"%1$s"'::regrole and pg_get_userbyid(roleid) <> all ('{%5$s}') \\gexec
"""
                .formatted(
                        name(role.name()),
                        attribute("superuser", role.superuser())
                                + attribute("createdb", role.createdb())
                                + attribute("createrole", role.createrole())
                                + attribute("replication", role.replication())
                                + login,
                        role.connectionLimit(),
                        MARK,
                        quoted(role.memberOf().stream()));
    }

    private static String attribute(String name, @Nullable Boolean granted) {
        return granted == null ? "" : (granted ? "" : "no") + name + " ";
    }

    private static String database(Database database) {
        return
"""
select 'create database "%1$s" template template0' where not exists (select from pg_database where datname = '%1$s') \\gexec
select 'alter database "%1$s" owner to "%2$s"' from pg_database
 where datname = '%1$s' and shobj_description(oid, 'pg_database') is distinct from '%3$s' \\gexec
"""
                .formatted(name(database.name()), name(database.owner()), PLACEHOLDER);
    }

    private static String extensions(Database database) {
        return database.extensions().stream()
                .map(extension ->
                        "create extension if not exists \"" + name(extension) + "\" cascade;\n")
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

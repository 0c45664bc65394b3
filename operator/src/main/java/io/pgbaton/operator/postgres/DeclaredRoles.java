package io.pgbaton.operator.postgres;

import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.BatonClusterSpec.Role;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The roles of a resource, including the role app, which every cluster has, and that of the
 * exporter.
 */
public record DeclaredRoles(List<Role> all) {

    /** The predefined roles that give no access to the server's files, programs or network. */
    private static final List<String> PREDEFINED =
            List.of(
                    "pg_maintain",
                    "pg_monitor",
                    "pg_read_all_data",
                    "pg_read_all_settings",
                    "pg_read_all_stats",
                    "pg_write_all_data");

    private static final Pattern RESERVED =
            Pattern.compile("pg_.*|pgbaton.*|pgbouncer|postgres|public|none");

    /**
     * Validates the roles, and the references to them.
     *
     * @throws NotAccepted if a name is reserved or not declared
     */
    public static DeclaredRoles of(BatonClusterSpec spec) {
        Map<String, Role> roles = new LinkedHashMap<>();
        roles.put(Roles.APPLICATION, Role.plain(Roles.APPLICATION, List.of()));
        spec.roles().forEach(role -> roles.put(role.name(), role));
        for (Role role : roles.values()) {
            if (RESERVED.matcher(role.name()).matches()) {
                throw NotAccepted.invalid(
                        "spec.roles",
                        "the name " + role.name() + " is reserved; choose another one");
            }
            if (groupsOf(role, roles).contains(role.name())) {
                throw NotAccepted.invalid(
                        "spec.roles",
                        role.name() + " would be a member of itself; correct memberOf");
            }
            if (role.superuser() && role.name().equals(Roles.APPLICATION)) {
                throw NotAccepted.invalid(
                        "spec.roles",
                        "app cannot be a superuser, because the pools know its password; declare another role");
            }
            role.memberOf()
                    .forEach(group -> requireUsableGroup(role, group, roles, spec.postgres()));
        }
        for (BatonClusterSpec.Database database : spec.databases()) {
            if (!roles.containsKey(database.owner())) {
                throw NotAccepted.invalid(
                        "spec.databases",
                        "the owner %s of %s is not declared; add it to spec.roles"
                                .formatted(database.owner(), database.name()));
            }
        }
        if (spec.metrics()) {
            roles.put(Roles.EXPORTER, Role.plain(Roles.EXPORTER, List.of("pg_monitor")));
        }
        return new DeclaredRoles(List.copyOf(roles.values()));
    }

    private static void requireUsableGroup(
            Role role, String name, Map<String, Role> roles, int version) {
        Role group = roles.get(name);
        String problem;
        if (group == null && !PREDEFINED.contains(name)) {
            problem = "name a declared role, or one of " + String.join(", ", PREDEFINED);
        } else if (group != null && group.superuser() && !role.superuser()) {
            problem = "it could become that superuser, so declare it with superuser: true";
        } else if (name.equals("pg_maintain") && version < 17) {
            problem = "that role needs PostgreSQL 17 or later";
        } else {
            return;
        }
        throw NotAccepted.invalid(
                "spec.roles",
                "%s cannot be a member of %s; %s".formatted(role.name(), name, problem));
    }

    /** Returns whether the pools know a role and its password. */
    public static boolean isPooled(Role role) {
        return !role.superuser() && !role.name().equals(Roles.EXPORTER);
    }

    /** Returns the owner of {@code spec.database}. */
    public Role ownerOf(BatonClusterSpec spec) {
        String owner =
                spec.databases().stream()
                        .filter(database -> database.name().equals(spec.database()))
                        .map(BatonClusterSpec.Database::owner)
                        .findAny()
                        .orElse(Roles.APPLICATION);
        return all.stream().filter(role -> role.name().equals(owner)).findAny().orElseThrow();
    }

    /** Returns the names that a role matches as {@code +name} in pg_hba.conf, including its own. */
    Set<String> membershipsOf(Role role) {
        Set<String> names =
                new TreeSet<>(
                        groupsOf(
                                role,
                                all.stream().collect(Collectors.toMap(Role::name, one -> one))));
        names.add(role.name());
        if (names.contains("pg_monitor")) {
            names.addAll(
                    List.of("pg_read_all_settings", "pg_read_all_stats", "pg_stat_scan_tables"));
        }
        return names;
    }

    /** Returns the roles of which a role is a direct or indirect member. */
    private static Set<String> groupsOf(Role role, Map<String, Role> roles) {
        Set<String> groups = new HashSet<>();
        Deque<String> pending = new ArrayDeque<>(role.memberOf());
        while (!pending.isEmpty()) {
            String name = pending.pop();
            Role group = roles.get(name);
            if (groups.add(name) && group != null) {
                pending.addAll(group.memberOf());
            }
        }
        return groups;
    }

    /** Returns the roles that can log in. */
    public List<Role> logins() {
        return all.stream().filter(Role::login).toList();
    }
}

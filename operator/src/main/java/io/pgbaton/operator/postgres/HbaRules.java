package io.pgbaton.operator.postgres;

import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.BatonClusterSpec.Role;
import io.pgbaton.operator.resource.NotAccepted;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes pg_hba.conf. A server does not start with an invalid file, so only a subset of the syntax
 * is accepted, which names no file, host or authentication server.
 */
public final class HbaRules {

    private static final Pattern NAMES =
            Pattern.compile("\\+?\\w[\\w-]{0,62}(,\\+?\\w[\\w-]{0,62})*");
    private static final Pattern RANGE =
            Pattern.compile(
                    "((?:(?:0|[1-9]\\d*)\\.){3}(?:0|[1-9]\\d*)|\\p{XDigit}{0,4}(?::\\p{XDigit}{0,4})+)/(\\d{1,3})");

    /** The database that k8s/images/pgbaton-import fills, and renames at the end. */
    public static final String IMPORT_DATABASE = "pgbaton_import";

    /** A line of {@code spec.pgHba}. */
    record Rule(
            String type,
            List<String> databases,
            List<String> users,
            String address,
            String method) {

        String line() {
            return String.join(
                    " ",
                    type,
                    String.join(",", databases),
                    String.join(",", users),
                    address,
                    method);
        }
    }

    private HbaRules() {}

    /**
     * Returns the file. The rules for pgbaton's roles and the superuser come first, so the
     * resource's rules do not affect them.
     *
     * @param base the file of the kustomize manifests
     * @param upgrading whether the sides of a major upgrade must be able to subscribe to each other
     * @throws NotAccepted if a rule is invalid
     */
    public static String file(String base, BatonClusterSpec spec, boolean upgrading) {
        DeclaredRoles roles = DeclaredRoles.of(spec);
        List<String> lines =
                new ArrayList<>(
                        base.lines()
                                .filter(line -> !line.contains(" " + Roles.APPLICATION + " "))
                                .toList());
        if (upgrading) {
            lines.add("hostssl all " + Roles.REPLICATION + " all scram-sha-256");
        }
        lines.add(
                "host all,replication postgres,%s,%s,%s all reject"
                        .formatted(Roles.CONTROL, Roles.MONITOR, Roles.REPLICATION));
        if (spec.metrics()) {
            lines.add("hostssl postgres " + Roles.EXPORTER + " 127.0.0.1/32 scram-sha-256");
            lines.add("host all " + Roles.EXPORTER + " all reject");
        }
        if (spec.importFrom() != null) {
            lines.add("hostssl " + IMPORT_DATABASE + " all 127.0.0.1/32 scram-sha-256");
            lines.add("host " + IMPORT_DATABASE + " all all reject");
        }
        // A member of pg_write_all_data could change pgbaton's tables in this database.
        lines.add("host postgres " + exceptSuperusers(roles) + " all reject");
        parse(spec).forEach(rule -> lines.add(rule.line()));
        roles.logins().stream()
                .filter(role -> !role.name().equals(Roles.EXPORTER))
                .forEach(
                        role -> lines.add("hostssl all \"" + role.name() + "\" all scram-sha-256"));
        return String.join("\n", lines) + "\n";
    }

    /**
     * Returns the resource's rules.
     *
     * @throws NotAccepted if a rule is invalid
     */
    static List<Rule> parse(BatonClusterSpec spec) {
        return spec.pgHba().stream().map(HbaRules::parse).toList();
    }

    private static Rule parse(String rule) {
        List<String> fields = List.of(rule.strip().split("\\h+", -1));
        Optional<String> problem = problem(fields);
        if (problem.isPresent()) {
            throw NotAccepted.invalid("spec.pgHba", "\"" + rule + "\": " + problem.get());
        }
        return new Rule(
                fields.get(0),
                List.of(fields.get(1).split(",")),
                List.of(fields.get(2).split(",")),
                fields.get(3),
                fields.get(4));
    }

    private static String exceptSuperusers(DeclaredRoles roles) {
        return roles.logins().stream().noneMatch(Role::superuser)
                ? "all"
                : roles.all().stream()
                        .filter(role -> !role.superuser())
                        .map(role -> '"' + role.name() + '"')
                        .collect(Collectors.joining(","));
    }

    private static Optional<String> problem(List<String> fields) {
        if (fields.size() != 5) {
            return Optional.of("write five fields: type, database, user, address and method");
        }
        if (!List.of("hostssl", "hostnossl", "host").contains(fields.get(0))) {
            return Optional.of("the type must be hostssl, hostnossl or host");
        }
        if (!fields.subList(1, 3).stream().allMatch(NAMES.asMatchPredicate())) {
            return Optional.of(
                    "the database and the user must be all, or unquoted names that are separated by commas");
        }
        if (!isAddress(fields.get(3))) {
            return Optional.of(
                    "the address must be all, samehost, samenet or a range such as 10.0.0.0/8");
        }
        return List.of("scram-sha-256", "md5", "reject").contains(fields.get(4))
                ? Optional.empty()
                : Optional.of("the method must be scram-sha-256, md5 or reject");
    }

    private static boolean isAddress(String text) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches()) {
            return List.of("all", "samehost", "samenet").contains(text);
        }
        try {
            return Integer.parseInt(range.group(2))
                    <= InetAddress.ofLiteral(range.group(1)).getAddress().length * Byte.SIZE;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}

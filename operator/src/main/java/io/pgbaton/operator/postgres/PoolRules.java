package io.pgbaton.operator.postgres;

import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.NotAccepted;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes PgBouncer's {@code auth_hba_file}, which applies {@code spec.pgHba} to the pools' clients.
 * Each line names one role, because PgBouncer knows no groups, and keeps a user that has been
 * removed from its {@code auth_file}.
 */
public final class PoolRules {

    private static final String PASSWORD = "scram-sha-256";

    private PoolRules() {}

    /**
     * Returns the file.
     *
     * @throws NotAccepted if a rule is invalid, or PgBouncer cannot express it
     */
    public static String file(BatonClusterSpec spec) {
        DeclaredRoles roles = DeclaredRoles.of(spec);
        List<HbaRules.Rule> rules = HbaRules.parse(spec);
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "hostssl pgbouncer " + Roles.POOL_ADMIN + " all " + PASSWORD,
                                "host pgbouncer all all reject",
                                "hostssl all " + Roles.MONITOR + " all " + PASSWORD));
        for (BatonClusterSpec.Role role : roles.logins()) {
            if (DeclaredRoles.isPooled(role)) {
                Set<String> groups = roles.membershipsOf(role);
                rules.stream()
                        .filter(rule ->
                                rule.users().stream()
                                        .anyMatch(user -> matches(user, role.name(), groups)))
                        .flatMap(rule -> translate(rule, role.name(), groups))
                        .forEach(lines::add);
                lines.add("hostssl all " + quoted(role.name()) + " all " + PASSWORD);
            }
        }
        return String.join("\n", lines) + "\n";
    }

    /** Returns whether a rule depends on the client's address. */
    public static boolean restrictAddresses(BatonClusterSpec spec) {
        return HbaRules.parse(spec).stream().anyMatch(rule -> !rule.address().equals("all"));
    }

    private static boolean matches(String user, String role, Set<String> groups) {
        return user.equals("all")
                || user.equals(role)
                || (user.startsWith("+") && groups.contains(user.substring(1)));
    }

    private static Stream<String> translate(HbaRules.Rule rule, String role, Set<String> groups) {
        String databases =
                rule.databases().stream()
                        .flatMap(database ->
                                switch (database) {
                                    case "all", "sameuser", "replication" -> Stream.of(database);
                                    case "samerole", "samegroup" ->
                                            groups.stream().map(PoolRules::quoted);
                                    default -> Stream.of(quoted(database));
                                })
                        .collect(Collectors.joining(","));
        String method = rule.method().equals("reject") ? rule.method() : PASSWORD;
        return addresses(rule.address())
                .map(address ->
                        String.join(" ", rule.type(), databases, quoted(role), address, method));
    }

    private static Stream<String> addresses(String address) {
        return switch (address) {
            case "all" -> Stream.of(address);
            case "samehost" -> Stream.of("127.0.0.1/32", "::1/128");
            case "samenet" ->
                    throw NotAccepted.invalid(
                            "spec.pgHba",
                            "PgBouncer cannot apply samenet, which differs between the pods; write a range such as 10.0.0.0/8");
            default -> Stream.of(network(address));
        };
    }

    /** PgBouncer skips a rule whose address has bits beyond the prefix length. */
    private static String network(String range) {
        int slash = range.indexOf('/');
        byte[] address = InetAddress.ofLiteral(range.substring(0, slash)).getAddress();
        for (int bit = Integer.parseInt(range.substring(slash + 1));
                bit < address.length * Byte.SIZE;
                bit++) {
            address[bit / Byte.SIZE] &= (byte) ~(0x80 >> (bit % Byte.SIZE));
        }
        try {
            return InetAddress.getByAddress(address).getHostAddress() + range.substring(slash);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String quoted(String name) {
        return '"' + name + '"';
    }
}

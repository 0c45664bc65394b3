package io.pgbaton.operations.readiness;

import io.pgbaton.operations.readiness.HbaRules.Match;
import io.pgbaton.operations.readiness.HbaRules.Rule;
import io.pgbaton.operations.readiness.HbaRules.Transport;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds logins that a standby's {@code pg_hba.conf} and {@code pg_ident.conf} treat differently
 * from the primary's. The effect of the files is compared, not their text: both are evaluated for
 * the same connection attempts, one for each combination of role, database, address range and
 * transport that their lines distinguish. Performs no I/O.
 */
final class HbaDifferences {

    private static final String NAME = "pg_hba.conf";

    /**
     * The ways in which the standby can treat a connection attempt differently from the primary's
     * matching line.
     */
    private enum Change {
        REFUSED(
                "its pg_hba.conf would refuse %s, which the primary accepts (%s): after a failover these clients could not log in; add the line there, and reload"),
        METHOD(
                "its pg_hba.conf has a different authentication method or options for %s than the primary's (%s): after a failover these logins may fail, or be checked differently; copy the line, and reload"),
        ADMITTED(
                "its pg_hba.conf would accept %s, which the primary rejects (%s): copy the line, and reload"),
        UNKNOWN(
                "whether its pg_hba.conf accepts %s as the primary's does (%s), because that depends on host names or samenet");

        private final String text;

        Change(String text) {
            this.text = text;
        }
    }

    private record Subject(Rule line, Change change) {}

    /**
     * The connection attempts that match one line on the primary and that the standby treats
     * differently in the same way.
     */
    private static final class Affected {
        private final SortedSet<String> roles = new TreeSet<>();
        private final SortedSet<String> databases = new TreeSet<>();
        private boolean outage;
    }

    /** The lines of both files that apply to one role in one database. */
    private record Lines(List<Rule> primary, List<Rule> standby) {}

    private final NodePair pair;
    private final HbaRules primary;
    private final HbaRules standby;
    private final String replicationRole;
    private final Set<InetAddress> nodes;
    private final List<Rule> both;
    private final Map<Subject, Affected> found = new LinkedHashMap<>();

    private HbaDifferences(
            NodePair pair,
            HbaRules primary,
            HbaRules standby,
            String replicationRole,
            Set<InetAddress> nodes) {
        this.pair = pair;
        this.primary = primary;
        this.standby = standby;
        this.replicationRole = replicationRole;
        this.nodes = nodes;
        this.both = Stream.concat(primary.rules().stream(), standby.rules().stream()).toList();
    }

    /**
     * Compares the authentication files of the pair, and records the differences in it.
     *
     * @param replicationRole the role that standbys use for replication; {@link Readiness} checks
     *     its lines
     * @param nodes the addresses of all nodes
     */
    static void compare(NodePair pair, String replicationRole, Set<InetAddress> nodes) {
        HbaRules primary = pair.primary.authentication().hba();
        HbaRules standby = pair.standby.authentication().hba();
        if (primary == null || standby == null) {
            pair.reportUnknown(
                    NAME,
                    "whether its pg_hba.conf accepts the primary's clients, because this role may not read pg_hba_file_rules");
            return;
        }
        HbaDifferences differences =
                new HbaDifferences(pair, primary, standby, replicationRole, nodes);
        differences.attempts();
        differences.found.forEach(differences::report);
        differences.identMaps();
    }

    private void attempts() {
        if (same(new Lines(primary.rules(), standby.rules()))) {
            return;
        }
        NodeProfile.Authentication logins = pair.primary.authentication();
        List<String> roles =
                logins.roles().stream().filter(role -> !pair.allows(NAME + ":" + role)).toList();
        Collection<List<String>> databases =
                groupEquivalentNames(
                        logins.databases(),
                        (rule, database) -> rule.databases().contains(database));
        for (List<String> group : groupEquivalentNames(roles, Rule::covers)) {
            databases.forEach(some -> attempts(group, some));
            List<String> replicating =
                    group.stream().filter(logins.replicationRoles()::contains).toList();
            replicating.forEach(role -> attempts(List.of(role), List.of(HbaRules.REPLICATION)));
            if (both.stream().anyMatch(Rule::isForOwnDatabase)) {
                group.stream()
                        .filter(logins.databases()::contains)
                        .forEach(role -> attempts(List.of(role), List.of(role)));
            }
        }
        logins.clients().stream()
                .filter(client -> roles.contains(client.role()))
                .forEach(this::checkConnectedClients);
    }

    /** Groups role or database names that no line of either file distinguishes. */
    private Collection<List<String>> groupEquivalentNames(
            List<String> names, BiPredicate<Rule, String> covers) {
        return names.stream()
                .collect(
                        Collectors.groupingBy(
                                name -> both.stream().map(rule -> covers.test(rule, name)).toList(),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values();
    }

    private void attempts(List<String> roles, List<String> databases) {
        String role = roles.getFirst();
        String database =
                databases.stream().filter(name -> !name.equals(role)).findFirst().orElse(role);
        Lines lines = lines(role, database);
        if (same(lines)) {
            return;
        }
        boolean replication = database.equals(HbaRules.REPLICATION);
        Set<Rule> lost = new HashSet<>();
        Set<Rule> kept = new HashSet<>();
        for (ClientOrigin origin :
                ClientOrigin.representativesOf(
                        Stream.concat(lines.primary().stream(), lines.standby().stream())
                                .toList())) {
            for (Transport transport : transports(origin)) {
                Rule line = deciding(lines.primary(), origin, transport);
                if (line == null
                        || (replication
                                && role.equals(replicationRole)
                                && !isForAnotherHost(line))) {
                    continue;
                }
                Change change = change(line, lines.standby(), origin, transport);
                if (change != null) {
                    affect(line, change, roles, databases);
                }
                (change == Change.REFUSED && servesClients(origin) ? lost : kept).add(line);
            }
        }
        // If the standby only narrows a line to fewer addresses, it may still cover every
        // client.
        lost.removeAll(kept);
        lost.forEach(line -> affect(line, Change.REFUSED, roles, databases).outage |= !replication);
    }

    /**
     * Records an outage if the standby would refuse a client that is connected now, however small
     * the difference.
     */
    private void checkConnectedClients(NodeProfile.Client client) {
        Lines lines = lines(client.role(), client.database());
        ClientOrigin origin = new ClientOrigin.Ip(client.address());
        Transport transport = client.tls() ? Transport.TLS : Transport.PLAIN;
        Rule line = deciding(lines.primary(), origin, transport);
        if (line != null
                && transports(origin).contains(transport)
                && change(line, lines.standby(), origin, transport) == Change.REFUSED) {
            affect(line, Change.REFUSED, List.of(client.role()), List.of(client.database()))
                            .outage =
                    true;
        }
    }

    /**
     * Returns the transports to test for an origin. TLS is omitted if either node has it off, which
     * is reported separately.
     */
    private List<Transport> transports(ClientOrigin origin) {
        if (origin instanceof ClientOrigin.Socket) {
            return List.of(Transport.SOCKET);
        }
        List<Transport> transports = new ArrayList<>(List.of(Transport.PLAIN));
        if (primary.encrypts() && standby.encrypts()) {
            transports.add(Transport.TLS);
        }
        if (primary.rules().stream().anyMatch(rule -> rule.type().equals("hostgssenc"))) {
            transports.add(Transport.GSS);
        }
        return transports;
    }

    /**
     * Returns how the standby treats a connection attempt differently from the primary's line, or
     * null if it treats it the same.
     */
    private @Nullable Change change(
            Rule line, List<Rule> lines, ClientOrigin origin, Transport transport) {
        Rule there = deciding(lines, origin, transport);
        if (there != null && !there.rejects()) {
            if (line.rejects()) {
                return Change.ADMITTED;
            }
            // The md5 method uses SCRAM for every role that has a SCRAM secret.
            boolean method =
                    line.method().equals(there.method())
                            || (line.method().equals("scram-sha-256")
                                    && there.method().equals("md5"));
            return method && line.options().equals(there.options()) ? null : Change.METHOD;
        }
        if (line.rejects() || isForPeer(line, lines, origin, transport)) {
            return null;
        }
        boolean open =
                lines.stream()
                        .takeWhile(rule -> !rule.equals(there))
                        .anyMatch(rule ->
                                !rule.rejects()
                                        && rule.covers(transport)
                                        && origin.matchAgainst(rule) == Match.MAYBE);
        return open ? Change.UNKNOWN : Change.REFUSED;
    }

    /**
     * Returns whether the line is for one of the two nodes, and the standby has a corresponding
     * line for the other node.
     */
    private boolean isForPeer(
            Rule line, List<Rule> lines, ClientOrigin origin, Transport transport) {
        if (!(origin instanceof ClientOrigin.Ip(InetAddress address)) || !isForOneHost(line)) {
            return false;
        }
        Set<InetAddress> counterparts = new HashSet<>();
        if (pair.standby.addresses().contains(address)) {
            counterparts.addAll(pair.primary.addresses());
        }
        if (pair.primary.addresses().contains(address)) {
            counterparts.addAll(pair.standby.addresses());
        }
        return counterparts.stream()
                .map(other -> deciding(lines, new ClientOrigin.Ip(other), transport))
                .anyMatch(rule -> rule != null && !rule.rejects());
    }

    /**
     * Returns whether the line is for a single host that is not a node, such as a backup server.
     */
    private boolean isForAnotherHost(Rule line) {
        return isForOneHost(line) && nodes.stream().noneMatch(node -> line.from(node) == Match.YES);
    }

    private static boolean isForOneHost(Rule line) {
        return line.netmask() != null && line.netmask().matches("255(\\.255){3}|ffff(:ffff){7}");
    }

    /**
     * Returns whether applications are likely to connect from the origin. Local connections are
     * mostly administrators', unless all nodes run on one host.
     */
    private boolean servesClients(ClientOrigin origin) {
        return !origin.isLocal()
                || (origin instanceof ClientOrigin.Ip
                        && nodes.stream().allMatch(InetAddress::isLoopbackAddress));
    }

    private Lines lines(String role, String database) {
        Predicate<Rule> applies = rule -> rule.covers(role) && rule.covers(database, role);
        return new Lines(
                primary.rules().stream().filter(applies).toList(),
                standby.rules().stream().filter(applies).toList());
    }

    private static boolean same(Lines lines) {
        return lines.primary().size() == lines.standby().size()
                && IntStream.range(0, lines.primary().size())
                        .allMatch(i -> lines.primary().get(i).sameAs(lines.standby().get(i)));
    }

    private static @Nullable Rule deciding(
            List<Rule> lines, ClientOrigin origin, Transport transport) {
        return lines.stream()
                .filter(rule -> rule.covers(transport) && origin.matchAgainst(rule) == Match.YES)
                .findFirst()
                .orElse(null);
    }

    private Affected affect(Rule line, Change change, List<String> roles, List<String> databases) {
        Affected affected = found.computeIfAbsent(new Subject(line, change), _ -> new Affected());
        affected.roles.addAll(roles);
        affected.databases.addAll(databases);
        return affected;
    }

    private void report(Subject subject, Affected affected) {
        Rule line = subject.line();
        String name = affected.roles.size() == 1 ? NAME + ":" + affected.roles.first() : NAME;
        String text =
                subject.change()
                        .text
                        .formatted(
                                "role %s in database %s"
                                        .formatted(
                                                NodePair.abbreviateList(affected.roles),
                                                NodePair.abbreviateList(affected.databases)),
                                Stream.of(
                                                line.place() + ":",
                                                line.type(),
                                                line.address(),
                                                line.netmask(),
                                                line.method())
                                        .filter(Objects::nonNull)
                                        .collect(Collectors.joining(" ")));
        if (subject.change() == Change.UNKNOWN) {
            pair.reportUnknown(name, text);
        } else {
            pair.reportDifference(name, affected.outage, text);
        }
    }

    private void identMaps() {
        SortedMap<String, Boolean> remote = new TreeMap<>();
        for (Rule rule : primary.rules()) {
            rule.options().stream()
                    .filter(option -> option.startsWith("map="))
                    .forEach(option ->
                            remote.merge(
                                    option.substring("map=".length()),
                                    rule.address() != null,
                                    Boolean::logicalOr));
        }
        Map<String, Set<String>> ofPrimary = pair.primary.authentication().identMaps();
        Map<String, Set<String>> ofStandby = pair.standby.authentication().identMaps();
        remote.forEach((map, outage) -> {
            String name = "pg_ident.conf:" + map;
            if (ofPrimary == null || ofStandby == null) {
                pair.reportUnknown(
                        name,
                        "whether its pg_ident.conf has the primary's map %s, because pg_ident_file_mappings could not be read"
                                .formatted(map));
                return;
            }
            Set<String> missing = new TreeSet<>(ofPrimary.getOrDefault(map, Set.of()));
            missing.removeAll(ofStandby.getOrDefault(map, Set.of()));
            if (!missing.isEmpty()) {
                pair.reportDifference(
                        name,
                        outage,
                        "its pg_ident.conf lacks lines of the primary's map %s (%s): after a failover these users could not log in; add them, and reload"
                                .formatted(map, NodePair.abbreviateList(missing)));
            }
        });
    }
}

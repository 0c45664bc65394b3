package io.pgbaton.operations.readiness;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds the profile of a node with the address 10.0.0.N. All nodes are identical until a test
 * modifies them.
 */
final class Profile {

    private final int number;
    private boolean inRecovery;
    private HbaRules hba = hba("host all all 10.0.0.0/8 scram-sha-256");

    final Map<String, String> settings =
            new TreeMap<>(
                    Map.of(
                            "ssl",
                            "off",
                            "listen_addresses",
                            "*",
                            "archive_mode",
                            "off",
                            "wal_level",
                            "logical"));
    final Map<String, String> custom = new TreeMap<>();
    final Map<String, Set<String>> identMaps = new TreeMap<>();
    final List<NodeProfile.Client> clients = new ArrayList<>();
    final Map<String, String> extensions = new TreeMap<>();
    final Set<String> libraries = new TreeSet<>();
    final List<NodeProfile.DatabaseLocale> locales = new ArrayList<>();
    final Map<String, String> collationVersions = new TreeMap<>();
    final List<NodeProfile.Slot> slots = new ArrayList<>();

    /** Whether the role may read the node's files and list its libraries. */
    boolean readable = true;

    /** Creates the profile of the node with the given number. Node 1 is the primary. */
    Profile(int number) {
        this.number = number;
        this.inRecovery = number > 1;
    }

    Profile inRecovery(boolean standby) {
        inRecovery = standby;
        return this;
    }

    /**
     * Sets the lines of pg_hba.conf. Lines are separated by semicolons, and names in a list by
     * ampersands.
     */
    void admits(String lines) {
        hba = hba(lines);
    }

    NodeProfile build() {
        return new NodeProfile(
                inRecovery,
                Set.of(InetAddress.ofLiteral("10.0.0." + number)),
                settings,
                readable ? custom : null,
                new NodeProfile.Authentication(
                        readable
                                ? new HbaRules(hba.rules(), "on".equals(settings.get("ssl")))
                                : null,
                        readable ? identMaps : null,
                        List.of("app", "m", "orders", "r"),
                        Set.of("r"),
                        List.of("orders", "postgres"),
                        clients),
                new NodeProfile.Software(
                        extensions, readable ? libraries : null, locales, collationVersions),
                slots);
    }

    static HbaRules hba(String lines) {
        List<HbaRules.Rule> rules = new ArrayList<>();
        for (String line : lines.split(";", -1)) {
            Deque<String> words = new ArrayDeque<>(List.of(line.strip().split(" +")));
            String type = words.pop();
            Set<String> databases = Set.of(words.pop().split("&"));
            Set<String> users = Set.of(words.pop().split("&"));
            List<String> address =
                    type.equals("local") ? List.of() : List.of(words.pop().split("/"));
            rules.add(
                    new HbaRules.Rule(
                            type,
                            databases,
                            users,
                            address.isEmpty() ? null : address.getFirst(),
                            address.size() == 2
                                    ? netmask(Integer.parseInt(address.getLast()))
                                    : null,
                            words.pop(),
                            Set.copyOf(words),
                            "pg_hba.conf line " + (rules.size() + 1)));
        }
        return new HbaRules(rules, false);
    }

    private static String netmask(int bits) {
        long mask = -1L << (32 - bits);
        return IntStream.of(24, 16, 8, 0)
                .mapToObj(shift -> String.valueOf((mask >> shift) & 0xff))
                .collect(Collectors.joining("."));
    }
}

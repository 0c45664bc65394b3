package io.pgbaton.operations.readiness;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A server's {@code pg_hba.conf}, as {@code pg_hba_file_rules} shows it. Pure.
 *
 * @param rules in the file's order; groups and patterns are resolved to the names that they match
 * @param encrypts whether the server takes encrypted connections at all
 */
public record HbaRules(List<Rule> rules, boolean encrypts) {

    /** What a rule matches everybody by. */
    static final String ALL = "all";

    /** In place of a database: a physical replication connection. */
    static final String REPLICATION = "replication";

    public HbaRules {
        rules = List.copyOf(rules);
    }

    /**
     * One line.
     *
     * @param type {@code host}, {@code hostssl} and so on
     * @param address an address or a word; null for local connections
     * @param netmask null where the address is a word
     * @param method {@code reject} or how one logs in
     * @param options the method's options, which may contain a password
     * @param place its file and line number
     */
    public record Rule(
            String type,
            Set<String> databases,
            Set<String> users,
            @Nullable String address,
            @Nullable String netmask,
            String method,
            Set<String> options,
            String place) {

        public Rule {
            databases = Set.copyOf(databases);
            users = Set.copyOf(users);
            options = Set.copyOf(options);
        }

        boolean rejects() {
            return method.equals("reject");
        }

        /** Whether both lines have the same effect, wherever they are in their files. */
        boolean sameAs(Rule other) {
            return equals(
                    new Rule(
                            other.type,
                            other.databases,
                            other.users,
                            other.address,
                            other.netmask,
                            other.method,
                            other.options,
                            place));
        }

        private Match match(String database, String user, InetAddress from, boolean encrypted) {
            return covers(encrypted ? Transport.TLS : Transport.PLAIN)
                            && covers(user)
                            && covers(database, user)
                    ? from(from)
                    : Match.NO;
        }

        /** The keyword for all databases does not include replication connections. */
        boolean covers(String database, String user) {
            return databases.contains(database)
                    || (!database.equals(REPLICATION)
                            && (databases.contains(ALL)
                                    || (database.equals(user) && isForOwnDatabase())));
        }

        /** Of {@code samerole}, only the database with the role's own name is considered. */
        boolean isForOwnDatabase() {
            return databases.contains("sameuser") || databases.contains("samerole");
        }

        boolean covers(Transport transport) {
            return switch (type) {
                case "local" -> transport == Transport.SOCKET;
                case "host" -> transport != Transport.SOCKET;
                case "hostssl" -> transport == Transport.TLS;
                case "hostnossl" -> transport == Transport.PLAIN || transport == Transport.GSS;
                case "hostgssenc" -> transport == Transport.GSS;
                case "hostnogssenc" -> transport == Transport.PLAIN || transport == Transport.TLS;
                default -> false;
            };
        }

        boolean covers(String user) {
            return users.contains(ALL) || users.contains(user);
        }

        Match from(InetAddress from) {
            if (address == null) {
                return Match.NO;
            }
            if (address.equals(ALL)) {
                return Match.YES;
            }
            if (netmask == null) {
                return Match.MAYBE;
            }
            byte[] net = InetAddress.ofLiteral(address).getAddress();
            byte[] mask = InetAddress.ofLiteral(netmask).getAddress();
            byte[] host = from.getAddress();
            if (net.length != host.length) {
                return Match.NO;
            }
            for (int i = 0; i < net.length; i++) {
                if ((net[i] & mask[i]) != (host[i] & mask[i])) {
                    return Match.NO;
                }
            }
            return Match.YES;
        }
    }

    /** {@code MAYBE}: the line has a host name, {@code samenet} or {@code samehost}. */
    enum Match {
        YES,
        MAYBE,
        NO
    }

    /** How a client is connected. */
    enum Transport {
        SOCKET,
        PLAIN,
        TLS,
        GSS
    }

    /** Whether somebody is let in. */
    public enum Access {
        YES,
        NO,
        /**
         * Only the server can tell: it looks a host's name up, or goes by the networks that it is
         * in ({@code samenet}).
         */
        UNKNOWN;

        private Access or(Access other) {
            if (this == YES || other == YES) {
                return YES;
            }
            return this == NO && other == NO ? NO : UNKNOWN;
        }
    }

    /**
     * Whether a standby may follow: a role that streams from this address.
     *
     * @param mode its {@code sslmode}
     */
    public Access letFollow(String user, InetAddress from, String mode) {
        return let(REPLICATION, user, from, mode);
    }

    /** Whether the same role may look into a database, as pg_rewind does. */
    public Access let(String database, String user, InetAddress from, String mode) {
        boolean plain = Set.of("disable", "allow", "prefer").contains(mode);
        Access encrypted =
                encrypts && !mode.equals("disable") ? lets(database, user, from, true) : Access.NO;
        return plain ? encrypted.or(lets(database, user, from, false)) : encrypted;
    }

    /** Whether no TCP connection of this role to this database is accepted, from any address. */
    boolean refusesEverywhere(String database, String user) {
        Set<Transport> rejected = new HashSet<>();
        for (Rule rule : rules) {
            if (!rule.covers(user) || !rule.covers(database, user)) {
                continue;
            }
            for (Transport transport : List.of(Transport.PLAIN, Transport.TLS, Transport.GSS)) {
                if (rule.covers(transport) && !rejected.contains(transport) && !rule.rejects()) {
                    return false;
                }
                if (rule.covers(transport) && ALL.equals(rule.address())) {
                    rejected.add(transport);
                }
            }
        }
        return true;
    }

    /** The first line that fits decides; one that may fit leaves open what the next ones say. */
    private Access lets(String database, String user, InetAddress from, boolean encrypted) {
        boolean mayLet = false;
        boolean mayReject = false;
        for (Rule rule : rules) {
            Match match = rule.match(database, user, from, encrypted);
            boolean rejects = rule.rejects();
            mayLet |= match != Match.NO && !rejects;
            mayReject |= match != Match.NO && rejects;
            if (match == Match.YES) {
                return decided(mayLet, mayReject);
            }
        }
        return decided(mayLet, true);
    }

    private static Access decided(boolean mayLet, boolean mayReject) {
        if (mayLet && mayReject) {
            return Access.UNKNOWN;
        }
        return mayLet ? Access.YES : Access.NO;
    }
}

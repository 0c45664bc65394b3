package io.pgbaton.operations.readiness;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A server's {@code pg_hba.conf}, as shown by {@code pg_hba_file_rules}. Performs no I/O.
 *
 * @param rules the lines in file order, with groups and regular expressions resolved to the names
 *     that they match
 * @param encrypts whether the server accepts TLS connections at all
 */
public record HbaRules(List<Rule> rules, boolean encrypts) {

    /** The keyword that matches every role, database or address. */
    static final String ALL = "all";

    /** The database keyword for physical replication connections. */
    static final String REPLICATION = "replication";

    public HbaRules {
        rules = List.copyOf(rules);
    }

    /**
     * One line of {@code pg_hba.conf}.
     *
     * @param type {@code host}, {@code hostssl} and so on
     * @param address an IP address, host name or keyword; null for local connections
     * @param netmask the netmask; null unless the address is an IP address
     * @param method the authentication method, or {@code reject}
     * @param options the method's options, which may contain a password
     * @param place the file name and line number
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

        /**
         * Returns whether both lines have the same effect, regardless of their positions in their
         * files.
         */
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

        /**
         * Returns whether the line matches the database. The keyword {@code all} does not match
         * replication connections.
         */
        boolean covers(String database, String user) {
            return databases.contains(database)
                    || (!database.equals(REPLICATION)
                            && (databases.contains(ALL)
                                    || (database.equals(user) && isForOwnDatabase())));
        }

        /**
         * Returns whether the line matches the database named after the role. For {@code samerole},
         * only that database is considered.
         */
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

    /**
     * The result of matching an address against a line. {@code MAYBE} means that the line has a
     * host name, {@code samenet} or {@code samehost}.
     */
    enum Match {
        YES,
        MAYBE,
        NO
    }

    /** The kind of connection that a client uses. */
    enum Transport {
        SOCKET,
        PLAIN,
        TLS,
        GSS
    }

    /** The result of evaluating {@code pg_hba.conf} for a connection attempt. */
    public enum Access {
        YES,
        NO,
        /**
         * The result depends on a host name lookup or on the server's own networks ({@code
         * samenet}), so only the server can determine it.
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
     * Returns whether a role may open a replication connection from the given address.
     *
     * @param mode the client's {@code sslmode}
     */
    public Access replicationAccess(String user, InetAddress from, String mode) {
        return databaseAccess(REPLICATION, user, from, mode);
    }

    /**
     * Returns whether a role may connect to a database from the given address, as pg_rewind does.
     */
    public Access databaseAccess(String database, String user, InetAddress from, String mode) {
        boolean plain = Set.of("disable", "allow", "prefer").contains(mode);
        Access encrypted =
                encrypts && !mode.equals("disable")
                        ? evaluate(database, user, from, true)
                        : Access.NO;
        return plain ? encrypted.or(evaluate(database, user, from, false)) : encrypted;
    }

    /**
     * Returns whether every TCP connection of the role to the database is refused, from any
     * address.
     */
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

    /**
     * Evaluates the lines in order. The first matching line decides; an earlier line that only may
     * match makes the result unknown if it disagrees.
     */
    private Access evaluate(String database, String user, InetAddress from, boolean encrypted) {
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

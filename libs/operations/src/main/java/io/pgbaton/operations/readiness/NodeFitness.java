package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.tls.CertificateTerm;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a node that a failover depends on, read from the node while the cluster is
 * healthy.
 *
 * @param address the address from which it connects when it streams from another node
 * @param inRecovery whether it is a standby now
 * @param grants the grants that are missing
 * @param rewindable whether its settings allow pg_rewind
 * @param settings its current settings, and those that its next start would use
 * @param hba its pg_hba.conf; null if the control role may not read it
 * @param weak the roles and databases whose {@code synchronous_commit} does not wait for standbys,
 *     such as {@code role app}
 * @param subscriptions the subscriptions whose commits do not wait for standbys
 * @param logins the login restrictions on pgbaton's roles
 * @param wal the WAL that it cannot remove
 * @param headroom its remaining connections, WAL senders and transaction IDs
 * @param certificate the term of its TLS certificate; null if it presented none
 * @param profile the properties that are compared between the primary and its standbys
 */
public record NodeFitness(
        InetAddress address,
        boolean inRecovery,
        Grants grants,
        boolean rewindable,
        ServerSettings settings,
        @Nullable HbaRules hba,
        List<String> weak,
        List<AsynchronousSubscription> subscriptions,
        Logins logins,
        WalRetention wal,
        Headroom headroom,
        @Nullable CertificateTerm certificate,
        NodeProfile profile) {

    public NodeFitness {
        weak = List.copyOf(weak);
        subscriptions = List.copyOf(subscriptions);
    }

    /**
     * The statements of {@code grants.sql} that are missing on a node.
     *
     * @param made whether all tables and functions that the script creates exist
     * @param needed missing grants without which a failover cannot change the node
     * @param useful missing grants without which another feature fails
     */
    public record Grants(boolean made, List<String> needed, List<String> useful) {

        public Grants {
            needed = List.copyOf(needed);
            useful = List.copyOf(useful);
        }

        /** Returns whether the existing grants allow a failover to change the node. */
        public boolean allowFailover() {
            return made && needed.isEmpty();
        }
    }

    /**
     * The conditions under which pgbaton can log in to a node.
     *
     * @param all the restrictions on pgbaton's roles, and on the database that they use
     * @param unendable the process ids of superuser sessions that hold the lock of control sessions
     */
    public record Logins(List<Login> all, List<String> unendable) {

        public Logins {
            all = List.copyOf(all);
            unendable = List.copyOf(unendable);
        }
    }

    /**
     * The login restrictions of a role or database. Changing them does not affect existing
     * connections.
     *
     * @param role the role's name; null for the restrictions of the database that pgbaton uses
     * @param most the connection limit; negative for no limit
     * @param until when the role's password expires; null for never
     */
    public record Login(@Nullable String role, boolean may, int most, @Nullable Instant until) {}

    /**
     * Returns the facts that remain valid while the node is unreachable. WAL retention and headroom
     * are reset, because the node then accumulates no WAL and accepts no connections.
     */
    public NodeFitness asUnreachable() {
        return new NodeFitness(
                address,
                inRecovery,
                grants,
                rewindable,
                settings,
                hba,
                weak,
                subscriptions,
                logins,
                WalRetention.UNKNOWN,
                Headroom.UNLIMITED,
                certificate,
                profile);
    }

    /**
     * Returns a copy with the client address and pg_hba.conf rules replaced, for callers that know
     * them better than the node does.
     *
     * @param rules the pg_hba.conf rules; null if access cannot be determined
     */
    public NodeFitness withAddressAndRules(InetAddress source, @Nullable HbaRules rules) {
        return new NodeFitness(
                source,
                inRecovery,
                grants,
                rewindable,
                settings,
                rules,
                weak,
                subscriptions,
                logins,
                wal,
                headroom,
                certificate,
                profile.withAddress(source));
    }
}

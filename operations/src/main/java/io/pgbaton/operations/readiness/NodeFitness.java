package io.pgbaton.operations.readiness;

import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a failover will need of a node, as the node says it while all is well.
 *
 * @param address where it connects from when it follows another
 * @param inRecovery whether it is a standby now
 * @param grants those that are missing
 * @param rewindable whether pg_rewind can bring it back
 * @param settings as they are, and as its next start takes them
 * @param hba who is let in; null where the control role may not read that
 * @param weak whose commits are promised less than others', {@code role app: off} for example
 * @param logins how pgbaton's roles are let in
 * @param wal what it cannot remove
 * @param headroom what it may run out of
 * @param certifiedUntil when its certificate ends; null where it has shown none
 * @param profile what is compared between the primary and its standbys
 */
public record NodeFitness(
        InetAddress address,
        boolean inRecovery,
        Grants grants,
        boolean rewindable,
        ServerSettings settings,
        @Nullable HbaRules hba,
        List<String> weak,
        Logins logins,
        KeptWal wal,
        Headroom headroom,
        @Nullable Instant certifiedUntil,
        NodeProfile profile) {

    public NodeFitness {
        weak = List.copyOf(weak);
    }

    /**
     * What {@code grants.sql} gives, as statements, and is missing.
     *
     * @param made whether all tables and functions that the script makes are there
     * @param needed without which no failover can change the node
     * @param useful without which something else fails
     */
    public record Grants(boolean made, List<String> needed, List<String> useful) {

        public Grants {
            needed = List.copyOf(needed);
            useful = List.copyOf(useful);
        }

        /** Whether a failover can change the node, as far as they go. */
        public boolean suffice() {
            return made && needed.isEmpty();
        }
    }

    /**
     * How pgbaton is let in.
     *
     * @param all its roles, and the database that they use
     * @param unendable process ids of superusers' sessions that hold the lock of control sessions
     */
    public record Logins(List<Login> all, List<String> unendable) {

        public Logins {
            all = List.copyOf(all);
            unendable = List.copyOf(unendable);
        }
    }

    /**
     * Who may log in. Connections that stand outlive a change of it.
     *
     * @param role null: anybody, in the database that pgbaton uses
     * @param most connections at once; below zero: no limit
     * @param until when the role's password ends; null: never
     */
    public record Login(@Nullable String role, boolean may, int most, @Nullable Instant until) {}

    /** What holds while the node does not answer: its WAL grows no more, and nobody wants in. */
    public NodeFitness away() {
        return new NodeFitness(
                address,
                inRecovery,
                grants,
                rewindable,
                settings,
                hba,
                weak,
                logins,
                KeptWal.UNKNOWN,
                Headroom.PLENTY,
                certifiedUntil,
                profile);
    }

    /**
     * As others know it better than the node itself.
     *
     * @param rules null: who is let in cannot be told
     */
    public NodeFitness from(InetAddress source, @Nullable HbaRules rules) {
        return new NodeFitness(
                source,
                inRecovery,
                grants,
                rewindable,
                settings,
                rules,
                weak,
                logins,
                wal,
                headroom,
                certifiedUntil,
                profile.at(source));
    }
}

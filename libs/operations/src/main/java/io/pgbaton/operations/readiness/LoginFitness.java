package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether pgbaton's roles will be able to log in during a failover or switchover. Existing
 * connections survive changes that would block new ones, and a failover needs new connections to
 * every node. Performs no I/O.
 */
final class LoginFitness {

    /**
     * The connections that deciders may need on one node: two persistent ones, two opened alongside
     * them, and as many again for a successor.
     */
    private static final int DECIDER_CONNECTIONS = 8;

    /**
     * How long before a password expires to warn, leaving enough time to find out where it is used.
     */
    private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(14);

    private LoginFitness() {}

    static List<ReadinessFinding> of(
            ClusterSpec spec, String node, NodeFitness.Logins logins, Instant now) {
        List<ReadinessFinding> found = new ArrayList<>();
        for (NodeFitness.Login login : logins.all()) {
            String who = login.role() == null ? "database postgres" : "role " + login.role();
            int needed = needed(spec, login.role());
            if (!login.may()) {
                found.add(
                        ReadinessFinding.unfit(
                                node,
                                who
                                        + " does not allow new connections: alter "
                                        + who
                                        + (login.role() == null
                                                ? " with allow_connections true"
                                                : " login")));
            } else if (login.most() >= 0 && login.most() < needed) {
                found.add(
                        ReadinessFinding.weak(
                                node,
                                "%1$s has a limit of %2$d connections, and a failover needs up to %3$d: alter %1$s connection limit -1"
                                        .formatted(who, login.most(), needed)));
            }
            Instant until = login.until();
            boolean streams = spec.credentials().replication().user().equals(login.role());
            if (streams && until != null && until.isBefore(now)) {
                found.add(
                        ReadinessFinding.unfit(
                                node,
                                "the password of the replication %1$s expired on %2$s, so no standby can log in with it: alter %1$s valid until 'infinity'"
                                        .formatted(
                                                who, LocalDate.ofInstant(until, ZoneOffset.UTC))));
            } else if (until != null && until.isBefore(now.plus(EXPIRY_WARNING_PERIOD))) {
                found.add(
                        ReadinessFinding.weak(
                                node,
                                "the password of %1$s expires on %2$s, after which new logins fail: alter %1$s valid until 'infinity'"
                                        .formatted(
                                                who, LocalDate.ofInstant(until, ZoneOffset.UTC))));
            }
        }
        if (!logins.unendable().isEmpty()) {
            found.add(
                    ReadinessFinding.stuck(
                            node,
                            "a superuser session is using the advisory lock or application_name of pgbaton's control sessions, and pgbaton cannot terminate it: as a superuser, select pg_terminate_backend(%s)"
                                    .formatted(
                                            String.join(
                                                    "), pg_terminate_backend(",
                                                    logins.unendable()))));
        }
        return found;
    }

    /**
     * Reports a replication role that lacks the REPLICATION attribute. Running streams survive its
     * removal, so the problem would otherwise go unnoticed.
     */
    static Optional<ReadinessFinding> checkReplicationAttribute(
            ClusterSpec spec, String node, NodeProfile.Authentication logins) {
        String role = spec.credentials().replication().user();
        return logins.roles().contains(role) && !logins.replicationRoles().contains(role)
                ? Optional.of(
                        ReadinessFinding.unfit(
                                node,
                                "role %1$s lacks the REPLICATION attribute, so no standby can start to stream with it: alter role %1$s replication"
                                        .formatted(role)))
                : Optional.empty();
    }

    private static int needed(ClusterSpec spec, @Nullable String role) {
        ClusterSpec.Credentials roles = spec.credentials();
        int monitors = 2 * spec.failover().vantages().size();
        if (role == null) {
            return DECIDER_CONNECTIONS + monitors;
        }
        // A standby's broken connection may linger for a while alongside its new one.
        int standbys = 2 * (spec.nodes().size() - 1);
        return (role.equals(roles.control().user()) ? DECIDER_CONNECTIONS : 0)
                + (role.equals(roles.monitor().user()) ? monitors : 0)
                + (role.equals(roles.replication().user()) ? standbys : 0);
    }
}

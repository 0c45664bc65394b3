package io.pgbaton.monitor;

import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.Login;
import java.time.Duration;

/**
 * The settings that all watches of this process share.
 *
 * @param vantage the location from which this monitor probes
 * @param instance the name of this process among the monitors of the same vantage
 * @param interval the time between two probes of a node
 * @param timeout the timeout of one connection attempt or query
 */
record WatchSettings(String vantage, String instance, Duration interval, Duration timeout) {

    /** The interval between heartbeats, and between checks of a pool. */
    static final Duration SLOW = Duration.ofSeconds(1);

    /** The interval between test logins to a primary. */
    static final Duration LOGINS = Duration.ofSeconds(2);

    /**
     * The interval between test logins through a pool, each of which the pool writes to its log.
     */
    static final Duration POOL_LOGINS = Duration.ofSeconds(5);

    /** The timeout of a test login. Clients would not wait longer either. */
    static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(3);

    /** How long a heartbeat's commit may wait for its standby. */
    static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(2);

    Login probeLogin(Role role) {
        return login(role, "postgres", "pgbaton-monitor-" + vantage);
    }

    Login freshLogin(Role role) {
        return login(role, "postgres", "pgbaton-login-" + vantage);
    }

    /** Returns the login for connecting through a pool as a client would. */
    Login clientLogin(Role role, String database) {
        return login(role, database, "pgbaton-login-" + vantage);
    }

    /**
     * Returns the login for heartbeats. Its {@code application_name} is unique to this monitor, so
     * that its leftover backends can be found.
     */
    Login heartbeatLogin(Role role) {
        return login(role, "postgres", "pgbaton-heartbeat-" + vantage + "-" + instance);
    }

    Login poolLogin(Role role) {
        return login(role, "pgbouncer", "pgbaton-monitor-" + vantage);
    }

    private static Login login(Role role, String database, String application) {
        return new Login(role, database, application, false);
    }
}

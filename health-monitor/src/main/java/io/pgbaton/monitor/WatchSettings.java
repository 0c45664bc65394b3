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
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    /** The interval between test logins to a primary or through a pool while they fail. */
    static final Duration LOGINS = Duration.ofSeconds(2);

    /** The interval between test logins to a primary while they succeed. */
    static final Duration LOGIN_INTERVAL = Duration.ofSeconds(20);

    /** How soon a pool that has started or resumed gets its first test login. */
    static final Duration POOL_LOGINS = Duration.ofSeconds(5);

    /**
     * The interval between test logins through a pool while they succeed. Each causes a server
     * login.
     */
    static final Duration POOL_LOGIN_INTERVAL = Duration.ofSeconds(60);

    /** The interval between tests for free disk space while they succeed. */
    static final Duration SPACE_TESTS = Duration.ofSeconds(25);

    /** The pause of a check after a timeout that the monitor's own overload has caused. */
    static final Duration OVERLOAD_PAUSE = Duration.ofSeconds(5);

    private static final Duration POOL_TIMEOUT = Duration.ofSeconds(2);

    /** The timeout of a test login. Clients would not wait longer either. */
    static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(3);

    /** How long a heartbeat's commit may wait for its standby. */
    static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Returns the timeout on a pool's console. It is longer than a probe's, because a timeout costs
     * a new login and reports the pool as down.
     */
    Duration poolTimeout() {
        return timeout.compareTo(POOL_TIMEOUT) > 0 ? timeout : POOL_TIMEOUT;
    }

    Login probeLogin(Role role) {
        return new Login(role, "postgres", "pgbaton-monitor-" + vantage, false);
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
        return new Login(role, database, application, false).resumable(application);
    }
}

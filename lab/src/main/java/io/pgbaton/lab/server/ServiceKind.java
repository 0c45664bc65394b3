package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.Priority;

/** The kinds of pgbaton service, with their addresses and names in the lab. */
public enum ServiceKind {
    HEALTH_MONITOR("health-monitor", "monitor-", "127.0.0.5", 8081, Priority.OBSERVES),
    FAILOVER_COORDINATOR(
            "failover-coordinator", "coordinator-", "127.0.0.6", 8082, Priority.DECIDES),
    POOL_CONFIGURATOR("pool-configurator", "configurator-", "127.0.0.7", 8083, Priority.DECIDES),
    GATEWAY("gateway", "gateway-", "127.0.0.8", 8080, Priority.OBSERVES),
    BACKUP_SCHEDULER("backup-scheduler", "scheduler-", "127.0.0.9", 8084, Priority.OBSERVES);

    private final String module;
    private final String prefix;
    private final String network;
    private final int port;
    private final Priority priority;

    ServiceKind(String module, String prefix, String network, int port, Priority priority) {
        this.module = module;
        this.prefix = prefix;
        this.network = network;
        this.port = port;
        this.priority = priority;
    }

    /** Returns the directory of the service's module in the checkout. */
    public String module() {
        return module;
    }

    /** Returns the name of an instance and of its host, such as monitor-a or coordinator-1. */
    public String serverName(String instance) {
        return prefix + instance;
    }

    /**
     * Returns the IP address of an instance.
     *
     * @param index the instance's number, starting at 1
     */
    public String address(int index) {
        return network + index;
    }

    public int port() {
        return Machine.port(port);
    }

    /** Returns the scheduling priority of the service's process. */
    Priority priority() {
        return priority;
    }
}

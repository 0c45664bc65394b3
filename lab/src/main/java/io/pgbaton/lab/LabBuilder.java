package io.pgbaton.lab;

import io.pgbaton.lab.server.PostgresPrograms;
import io.pgbaton.lab.server.ServiceKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Builds a lab. Only the components that are requested are started. */
public final class LabBuilder {
    private int nodes;
    private int postgres = Integer.getInteger("lab.postgres", PostgresPrograms.DEFAULT_VERSION);
    private int etcd;
    private boolean colocated;
    private boolean kafka;
    private boolean pgbouncer;
    private int roundTrip;
    private boolean training;
    private Consumer<String> progress = text -> {};
    private final Set<LabPlan.Extra> extras = EnumSet.noneOf(LabPlan.Extra.class);
    private final List<LabPlan.Service> services = new ArrayList<>();
    private final Map<ServiceKind, List<String>> jvmOptions = new EnumMap<>(ServiceKind.class);

    LabBuilder() {}

    /** Requests a complete lab: three nodes, etcd, Kafka, PgBouncer, and eight services. */
    public LabBuilder everything() {
        return nodes(3).etcd(3)
                .kafka(true)
                .pgbouncer(true)
                .monitors("a", "b", "c")
                .coordinators(3)
                .configurators(2);
    }

    /**
     * Requests the nodes and the components needed for failover, with one etcd member, one
     * coordinator and no connection pools.
     */
    public LabBuilder withoutPools(int count) {
        return nodes(count)
                .etcd(1)
                .kafka(true)
                .pgbouncer(false)
                .monitors("a", "b", "c")
                .coordinators(1)
                .configurators(0);
    }

    /**
     * Requests two self-contained sites, without Kafka; see {@link Site}. For any additional kind
     * of service, request two instances: the second runs at site b.
     */
    public LabBuilder twoSites() {
        return with(LabPlan.Extra.TWO_SITES)
                .nodes(5)
                .etcd(2)
                .kafka(false)
                .pgbouncer(true)
                .monitors("a", "b")
                .coordinators(2)
                .configurators(2);
    }

    /** Requests two sites with the given round-trip time between them. */
    public LabBuilder twoSites(int milliseconds) {
        roundTrip = milliseconds;
        return twoSites();
    }

    /** Sets the number of PostgreSQL nodes, named pg1 to pg4. pg1 is the initial primary. */
    public LabBuilder nodes(int count) {
        nodes = count;
        return this;
    }

    public LabBuilder etcd(int members) {
        etcd = members;
        return this;
    }

    /** Runs the etcd members on the database hosts, a common deployment. */
    public LabBuilder colocated(boolean on) {
        colocated = on;
        return this;
    }

    public LabBuilder kafka(boolean on) {
        kafka = on;
        return this;
    }

    public LabBuilder pgbouncer(boolean on) {
        pgbouncer = on;
        return this;
    }

    /** Requests one health-monitor for each vantage, named monitor-a, monitor-b, and so on. */
    public LabBuilder monitors(String... vantages) {
        return services(ServiceKind.HEALTH_MONITOR, List.of(vantages));
    }

    /** Requests failover-coordinators, named coordinator-1, coordinator-2, and so on. */
    public LabBuilder coordinators(int count) {
        return services(ServiceKind.FAILOVER_COORDINATOR, numbers(count));
    }

    /** Requests pool-configurators, named configurator-1, configurator-2, and so on. */
    public LabBuilder configurators(int count) {
        return services(ServiceKind.POOL_CONFIGURATOR, numbers(count));
    }

    /** Requests gateways, named gateway-1, gateway-2, and so on. */
    public LabBuilder gateways(int count) {
        return services(ServiceKind.GATEWAY, numbers(count));
    }

    /** Requests backup-schedulers, named scheduler-1, scheduler-2, and so on. */
    public LabBuilder schedulers(int count) {
        return services(ServiceKind.BACKUP_SCHEDULER, numbers(count));
    }

    /** Enables an optional feature of the lab. */
    public LabBuilder with(LabPlan.Extra extra) {
        extras.add(extra);
        return this;
    }

    /** Gives the servers production settings, and archives WAL with pgBackRest. */
    public LabBuilder busy() {
        return with(LabPlan.Extra.BUSY).with(LabPlan.Extra.PGBACKREST).schedulers(1);
    }

    /** Declares all servers by host name; {@link Lab#dns} controls the name servers. */
    public LabBuilder names() {
        return with(LabPlan.Extra.NAMES);
    }

    /** Runs the nodes on the newest PostgreSQL version that is installed. */
    public LabBuilder newestPostgres() {
        return PostgresPrograms.isInstalled(PostgresPrograms.NEXT)
                ? postgres(Integer.getInteger("lab.postgres", PostgresPrograms.NEXT))
                : this;
    }

    /**
     * Sets the major version of PostgreSQL. The system property {@code lab.postgres} changes the
     * default.
     */
    public LabBuilder postgres(int version) {
        postgres = version;
        return this;
    }

    /**
     * Distributes the hosts of each kind over three regions, with the given round-trip time between
     * them.
     */
    public LabBuilder regions(int milliseconds) {
        roundTrip = milliseconds;
        return this;
    }

    /**
     * Lets the JVMs record AOT caches that speed up later starts. Closing the lab that records them
     * takes a few seconds longer.
     */
    public LabBuilder training(boolean on) {
        training = on;
        return this;
    }

    /** Adds a JVM option, such as a {@code -javaagent}, to every service of a kind. */
    public LabBuilder jvmOption(ServiceKind kind, String option) {
        jvmOptions.computeIfAbsent(kind, k -> new ArrayList<>()).add(option);
        return this;
    }

    /** Makes alerts fire and resolve five times faster than in production. */
    public LabBuilder alertsSoon() {
        for (ServiceKind kind : ServiceKind.values()) {
            jvmOption(kind, "-Dtelling.pace=5");
        }
        return this;
    }

    /** Sets a listener for startup progress messages. */
    public LabBuilder progress(Consumer<String> listener) {
        progress = listener;
        return this;
    }

    /**
     * Starts the lab and waits until every server is ready. If that fails, nothing is left running.
     */
    public Lab start() {
        return Lab.start(plan(), progress);
    }

    LabPlan plan() {
        return new LabPlan(
                nodes,
                postgres,
                etcd,
                colocated,
                kafka,
                pgbouncer,
                extras,
                services,
                roundTrip,
                training,
                jvmOptions);
    }

    /** Requests services of a kind, replacing any requested earlier. */
    private LabBuilder services(ServiceKind kind, List<String> instances) {
        services.removeIf(service -> service.kind() == kind);
        instances.forEach(instance -> services.add(new LabPlan.Service(kind, instance)));
        return this;
    }

    private static List<String> numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(Integer::toString).toList();
    }
}

package io.pgbaton.lab;

import io.pgbaton.lab.distance.Distance;
import io.pgbaton.lab.distance.Region;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.Firewall;
import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.IdleProcessors;
import io.pgbaton.lab.host.KernelWorkers;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.ProcessGroup;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.host.ServerProcess;
import io.pgbaton.lab.server.AgentScript;
import io.pgbaton.lab.server.AotCache;
import io.pgbaton.lab.server.ArchiveRepository;
import io.pgbaton.lab.server.BusyProfile;
import io.pgbaton.lab.server.Certificates;
import io.pgbaton.lab.server.ClientAccess;
import io.pgbaton.lab.server.CommandJvm;
import io.pgbaton.lab.server.DataChecksums;
import io.pgbaton.lab.server.DnsServer;
import io.pgbaton.lab.server.EqualPriorities;
import io.pgbaton.lab.server.LabNames;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PgpoolServer;
import io.pgbaton.lab.server.PostgresPrograms;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.RestartScript;
import io.pgbaton.lab.server.S3Server;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Server;
import io.pgbaton.lab.server.ServiceKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A test cluster of real servers on one machine, on simulated hosts that can be killed, frozen,
 * disconnected and restarted. A host is a process group with its own loopback addresses.
 *
 * <p>Thread-safe. Closing the lab stops all its processes; the logs remain in the run directory.
 */
public final class Lab implements AutoCloseable {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

    private final LabPlan plan;
    private final Consumer<String> progress;
    private final RunFolder run;
    private final HostGroups groups;
    private final LabServers servers;
    private final LabHosts hosts;
    private final LabStart starting;
    private final Firewall firewall;
    private final ServerProcess processes;
    private final Thread onExit = new Thread(() -> destroy(false), "lab-exit");
    private @Nullable DnsServer dns;

    private Lab(LabPlan plan, RunFolder run, boolean ownNetwork, Consumer<String> progress) {
        this.progress = progress;
        this.plan = plan;
        this.run = run;
        this.groups = new HostGroups(run);
        this.servers = new LabServers(plan, run);
        this.hosts = new LabHosts(servers, groups);
        this.processes = new ServerProcess(groups, run.pids());
        this.firewall = new Firewall(groups, ownNetwork);
        this.starting = new LabStart(run, processes);
    }

    public static LabBuilder builder() {
        return new LabBuilder();
    }

    static Lab start(LabPlan plan, Consumer<String> progress) {
        Labs.sweepOrphans();
        RunFolder run = RunFolder.create();
        boolean ownNetwork = "own".equals(System.getenv("PGBATON_NETWORK"));
        LabState.of(plan, false, ownNetwork).write(run);
        Secrets.create(run);
        new PostgresPrograms(run).use(plan.postgres());
        if (plan.has(LabPlan.Extra.NO_CHECKSUMS)) {
            new DataChecksums(run).disable();
        }
        if (plan.has(LabPlan.Extra.PGBACKREST)) {
            new ArchiveRepository(run).create(plan.has(LabPlan.Extra.S3));
        }
        if (plan.has(LabPlan.Extra.WAL_G)) {
            new ArchiveRepository(run).createForWalG();
        }
        Lab lab = new Lab(plan, run, ownNetwork, progress);
        if (plan.has(LabPlan.Extra.BUSY)) {
            new BusyProfile(run).enable(lab.checkout(), plan.postgres());
        }
        if (plan.has(LabPlan.Extra.BUSY) || plan.has(LabPlan.Extra.EQUAL_PRIORITIES)) {
            new EqualPriorities(run).enable();
        }
        lab.names().createPoolHosts();
        if (plan.has(LabPlan.Extra.NAMES)) {
            lab.names().assign(lab.hostsByAddress());
        }
        if (plan.has(LabPlan.Extra.TLS)) {
            lab.certificates().create(plan.has(LabPlan.Extra.TLS_TO_NODES));
            lab.renewCertificates();
        }
        Runtime.getRuntime().addShutdownHook(lab.onExit);
        try {
            lab.firewall.healAll();
            if (plan.has(LabPlan.Extra.NAMES)) {
                lab.dns = DnsServer.start(run, lab.hostsByAddress());
            }
            lab.assignRegions();
            KernelWorkers.raisePriority();
            lab.restartScript().write(lab.processes);
            new AgentScript(run).write(lab.processes);
            lab.starting.everything(lab.servers, lab.groups, progress);
            return lab;
        } catch (RuntimeException e) {
            lab.close();
            throw e;
        }
    }

    /** Returns the addresses of a host's servers. */
    public Set<String> addresses(String host) {
        return hosts.addresses(host);
    }

    private Map<String, String> hostsByAddress() {
        Map<String, String> byAddress = new LinkedHashMap<>();
        hosts().forEach(host ->
                hosts.addresses(host).forEach(address -> byAddress.put(address, host)));
        return byAddress;
    }

    /** Returns the DNS names of the hosts. */
    public LabNames names() {
        return new LabNames(run);
    }

    /**
     * Returns the name servers of a lab that this process started with {@link LabBuilder#names}.
     */
    public DnsServer dns() {
        return Objects.requireNonNull(dns, "this lab has no name servers");
    }

    private void assignRegions() {
        boolean twoSites = plan.has(LabPlan.Extra.TWO_SITES);
        if (plan.roundTrip() > 0 || twoSites) {
            Map<String, Set<String>> addresses = new LinkedHashMap<>();
            hosts().forEach(host -> addresses.put(host, hosts.addresses(host)));
            distance()
                    .put(
                            addresses,
                            twoSites ? host -> Site.of(host).region() : Region::of,
                            Duration.ofMillis(plan.roundTrip()));
        }
    }

    /** Attaches to a lab that another process started. Closing the result shuts that lab down. */
    static Lab attach(LabState state, RunFolder run) {
        return new Lab(state.plan(), run, state.ownNetwork(), System.out::println);
    }

    public LabPlan plan() {
        return plan;
    }

    /** Returns the run directory, which holds the logs, secrets and cluster file. */
    public RunFolder run() {
        return run;
    }

    /** Returns the names of all hosts. */
    public Set<String> hosts() {
        return hosts.names();
    }

    public HostState state(String host) {
        return hosts.state(host);
    }

    /**
     * Kills all processes of a host at once with SIGKILL, and waits until the last one has exited.
     */
    public void kill(String host) {
        ProcessGroup group = hosts.group(host);
        Priority.AWAITED.take();
        try {
            // Kill all processes simultaneously, as a power failure does.
            group.kill();
        } finally {
            Priority.USUAL.take();
        }
        Await.until(
                "the killed processes to exit on " + host, EXIT_TIMEOUT, () -> !group.populated());
    }

    /** Freezes a host: its processes are suspended, and its connections stay open. */
    public void freeze(String host) {
        hosts.group(host).freeze();
    }

    public void thaw(String host) {
        hosts.group(host).thaw();
    }

    /** Disconnects a host from the network by silently dropping its packets. */
    public void cut(String host) {
        firewall.cut(host, hosts.addresses(host));
    }

    /** Reconnects a host that was {@linkplain #cut disconnected}. */
    public void heal(String host) {
        hosts.group(host);
        firewall.heal(host);
    }

    /**
     * Drops the packets that one host sends to another, until {@link #healBetween} or {@link
     * #healAll()} is called.
     */
    public void cutBetween(String sender, String receiver) {
        hosts.group(sender);
        hosts.addresses(receiver).forEach(address -> firewall.cutBetween(sender, address));
    }

    /** Undoes {@link #cutBetween}. */
    public void healBetween(String sender, String receiver) {
        hosts.addresses(receiver).forEach(address -> firewall.healBetween(sender, address));
    }

    /**
     * Returns the operations that act on a whole site.
     *
     * @throws LabFailure if this is not a two-site lab
     */
    public LabSites sites() {
        if (!plan.has(LabPlan.Extra.TWO_SITES)) {
            throw new LabFailure(
                    "this lab has no sites", "Start a two-site lab: ./pgbaton demo --sites --keep");
        }
        return new LabSites(this, servers, hosts, starting, firewall);
    }

    /**
     * Returns the simulator of network latency between hosts. Must not be used in a lab that has
     * regions.
     */
    public Distance distance() {
        firewall.requireAllowed();
        return new Distance(groups, processes, run, checkout().resolve("lab/target/classes"));
    }

    /**
     * Drops the packets of a standby's current replication connection to a primary, until {@link
     * #healAll()}. The standby reconnects after {@code wal_receiver_timeout}.
     */
    public void cutWalStream(String primary, String standby) {
        List<Integer> ports = walStreamPorts(primary, standby);
        if (ports.isEmpty()) {
            throw new LabFailure(
                    standby + " does not stream from " + primary,
                    "There is no replication connection to cut.");
        }
        ports.forEach(firewall::cutPort);
    }

    /**
     * Blocks all replication from a primary to a standby, including new connections, until {@link
     * #healAll()}. New connections are blocked first, because the standby may be reconnecting at
     * this moment.
     */
    public void blockReplication(String standby, String primary) {
        cutBetween(standby, primary);
        walStreamPorts(primary, standby).forEach(firewall::cutPort);
    }

    private List<Integer> walStreamPorts(String primary, String standby) {
        return new ClusterInspector(servers.postgres()).walStreamPorts(primary, standby);
    }

    /** Removes all network partitions. */
    public void healAll() {
        firewall.healAll();
    }

    /**
     * Starts the stopped servers of a host on their existing data, and waits until they are ready.
     */
    public void start(String host) {
        startStopped(host, _ -> true);
    }

    private void startStopped(String host, Predicate<Server> wanted) {
        for (Server server : hosts.on(host)) {
            if (wanted.test(server) && processes.pid(server.name(), host).isEmpty()) {
                starting.restart(server);
            }
        }
    }

    /**
     * Starts the nodes of an additional cluster, whose first node is its primary, and then its
     * pools. They stop with this lab, but are not included in {@link #nodes} and {@link #hosts}.
     */
    public void startFurther(List<PostgresServer> nodes, PgBouncerServer... pools) {
        starting.startAdditionalCluster(nodes, List.of(pools));
    }

    /**
     * Prepares for a measurement. Waits, at most for the given time, until recently started JVMs
     * have stopped using the CPUs. Then raises the scheduling priority of the servers that would
     * not have to wait for a CPU on dedicated hosts.
     */
    public void settle(Duration timeout) {
        IdleProcessors.await(timeout);
        starting.rank();
    }

    /**
     * Starts a stopped node as its host would at boot, running {@code pgbaton node prepare} first,
     * which may wait until the node's role is decided. Waits only for the host's other servers; a
     * failure of the node appears in its log.
     */
    public void restart(String node) {
        hosts.group(node).create().thaw();
        Commands.start(restartScript().path().toString(), node(node).name());
        startStopped(node, server -> !(server instanceof PostgresServer));
    }

    /** Rebuilds a stopped node as a standby of another from a new base backup, and starts it. */
    public void reclone(String node, String from) {
        node(node).reclone(node(from));
        start(node);
    }

    /** Shuts down a host's servers cleanly. */
    public void stop(String host) {
        hosts.on(host)
                .forEach(server -> processes.signal(server.name(), host, server.stopSignal()));
        ProcessGroup group = hosts.group(host);
        Await.until("a clean shutdown of " + host, SHUTDOWN_TIMEOUT, () -> !group.populated());
    }

    /** Sends a signal to one server, for example KILL to the postmaster alone. */
    public void signal(String server, String signal) {
        processes.signal(server, hosts.server(server).host(), signal);
    }

    /** Returns the process id of a server, or empty if it is not running. */
    public Optional<Long> pid(String server) {
        return processes.pid(server, hosts.server(server).host());
    }

    /** Returns the log files of a host's servers. */
    public List<Path> logs(String host) {
        return hosts.on(host).stream().map(server -> run.log(server.name())).toList();
    }

    public PostgresServer node(String name) {
        return hosts.node(name);
    }

    public List<PostgresServer> nodes() {
        return servers.postgres();
    }

    /** Returns the only writable node, or empty if there is none or more than one. */
    public Optional<PostgresServer> primary() {
        List<PostgresServer> writable = new ClusterInspector(servers.postgres()).writable();
        return writable.size() == 1 ? Optional.of(writable.getFirst()) : Optional.empty();
    }

    /** Returns whether services of this kind run as native executables. */
    public boolean runsNative(ServiceKind kind) {
        return servers.services().stream()
                .anyMatch(service -> service.kind() == kind && service.isNative());
    }

    public PgBouncerServer pgbouncer() {
        return servers.pgbouncer();
    }

    public PgpoolServer pgpool() {
        return servers.pgpool();
    }

    /** Returns the PostgreSQL programs of the version that the nodes run. */
    public PostgresPrograms programs() {
        return new PostgresPrograms(run);
    }

    /** Returns the repository to which the nodes archive WAL, if archiving is enabled. */
    public ArchiveRepository repository() {
        return new ArchiveRepository(run);
    }

    /** Returns the S3 server that holds the backup repository, if the lab has one. */
    public S3Server s3() {
        return new S3Server(repository(), run);
    }

    /**
     * Returns the script that restarts a node's server, and converts an old primary to a standby in
     * doing so.
     */
    public RestartScript restartScript() {
        return new RestartScript(
                run, checkout(), names().in(etcdEndpoints()), servers.etcdOfNodes());
    }

    /**
     * Returns whether this lab's JVMs are recording AOT caches. Recording slows them down; later
     * labs reuse the caches.
     */
    public boolean recording() {
        return plan.training()
                && (command().recording() || servers.all().stream().anyMatch(Server::recording));
    }

    /** Replaces each host's certificate with a new one. */
    public void renewCertificates() {
        hosts().forEach(host -> certificates().issue(host, certified(host), Certificates.VALIDITY));
    }

    /**
     * Returns the names for a host's certificate. If the lab uses host names, a node's certificate
     * has no IP address, as is usual in production.
     */
    private Set<String> certified(String host) {
        Set<String> names = new TreeSet<>();
        hosts.addresses(host).forEach(address -> names.add(names().in(address)));
        if (plan.colocated() || !plan.nodeNames().contains(host)) {
            names.addAll(hosts.addresses(host));
        }
        return names;
    }

    /** Returns the hosts' certificates, for a lab with TLS. */
    public Certificates certificates() {
        return new Certificates(run);
    }

    /**
     * Returns the settings with which the pgbaton command and other clients connect to etcd and
     * Kafka.
     */
    public ClientAccess clientAccess() {
        return new ClientAccess(run);
    }

    /** Returns the launcher that runs the pgbaton command against this lab. */
    public CommandJvm command() {
        return new CommandJvm(checkout(), run);
    }

    /**
     * Returns the comma-separated http://host:port addresses of the etcd members; in a two-site
     * lab, those of site a.
     */
    public String etcdEndpoints() {
        return servers.etcdEndpoints();
    }

    public String kafkaBootstrap() {
        return servers.kafkaBootstrap();
    }

    /** Returns the source checkout from which this lab's services are run. */
    public Path checkout() {
        return servers.checkoutFolder();
    }

    /** Makes this the lab that {@code ./pgbaton} commands connect to while it is running. */
    public void publish() {
        Map<String, String> environment = new LinkedHashMap<>(clientAccess().command());
        environment.put("PGBATON_ETCD", etcdEndpoints());
        environment.put("PGBATON_KAFKA", kafkaBootstrap());
        RunFolder.writeAtomically(
                run.folder().resolve("endpoints"),
                environment.entrySet().stream()
                        .map(variable -> variable + "\n")
                        .collect(Collectors.joining()));
        run.publish();
    }

    /**
     * Leaves the lab running after this process exits, so that {@code ./pgbaton lab ...} can attach
     * to it.
     */
    public void keep() {
        LabState.read(run).ifPresent(state -> state.withKept().write(run));
        Runtime.getRuntime().removeShutdownHook(onExit);
    }

    /** Kills all servers and deletes their data. The logs are kept. */
    @Override
    public void close() {
        destroy(true);
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down, and runs the hook itself.
        }
    }

    private synchronized void destroy(boolean cleanly) {
        if (!starting.stop() && cleanly) {
            if (plan.training() && !plan.services().isEmpty()) {
                command().trainCache(etcdEndpoints(), servers.postgres().getFirst().name());
            }
            new Recordings(groups, processes).keep(servers.all(), progress);
        }
        groups.destroy();
        servers.postgres().forEach(PostgresServer::removeSharedMemory);
        if (!groups.anyPopulated()) {
            KernelWorkers.asUsual();
        }
        if (dns != null) {
            dns.close();
            dns = null;
        }
        AotCache.deleteIncomplete(run);
        firewall.healAll();
        if (plan.has(LabPlan.Extra.TWO_SITES) && firewall.allowed()) {
            // Successive test labs reuse the same network namespace.
            distance().close();
        }
        run.withdraw();
        run.deleteDataAndOldRuns();
    }
}

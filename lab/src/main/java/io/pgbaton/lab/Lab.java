package io.pgbaton.lab;

import io.pgbaton.lab.distance.Distance;
import io.pgbaton.lab.distance.Region;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Cgroup;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.Firewall;
import io.pgbaton.lab.host.IdleProcessors;
import io.pgbaton.lab.host.KernelWorkers;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunCgroups;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.host.ServerProcess;
import io.pgbaton.lab.server.AotCache;
import io.pgbaton.lab.server.ArchiveRepository;
import io.pgbaton.lab.server.Certificates;
import io.pgbaton.lab.server.ClientAccess;
import io.pgbaton.lab.server.CommandJvm;
import io.pgbaton.lab.server.DnsServer;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The real thing on one machine: servers on hosts that can be killed, frozen, cut off and started
 * again. A host is a cgroup with addresses of its own on the loopback range.
 *
 * <p>Thread-safe. Closing it leaves nothing running; logs stay in the run's folder.
 */
public final class Lab implements AutoCloseable {
    private static final Duration DEATH = Duration.ofSeconds(10);
    private static final Duration GOOD_ORDER = Duration.ofSeconds(30);

    private final LabPlan plan;
    private final Consumer<String> progress;
    private final RunFolder run;
    private final RunCgroups cgroups;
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
        this.cgroups = new RunCgroups(run.name());
        this.servers = new LabServers(plan, run);
        this.hosts = new LabHosts(servers, cgroups);
        this.processes = new ServerProcess(cgroups, run.pids());
        this.firewall = new Firewall(cgroups, ownNetwork);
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
        if (plan.has(LabPlan.Extra.POSTGRES_18)) {
            new PostgresPrograms(run).useNext();
        }
        if (plan.has(LabPlan.Extra.PGBACKREST)) {
            new ArchiveRepository(run).create(plan.has(LabPlan.Extra.S3));
        }
        if (plan.has(LabPlan.Extra.WAL_G)) {
            new ArchiveRepository(run).createForWalG();
        }
        Lab lab = new Lab(plan, run, ownNetwork, progress);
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
            lab.putApart();
            KernelWorkers.goFirst();
            lab.restartScript().write(lab.processes);
            lab.starting.everything(lab.servers, lab.cgroups, progress);
            return lab;
        } catch (RuntimeException e) {
            lab.close();
            throw e;
        }
    }

    private Map<String, String> hostsByAddress() {
        Map<String, String> byAddress = new LinkedHashMap<>();
        hosts().forEach(
                        host ->
                                hosts.addresses(host)
                                        .forEach(address -> byAddress.put(address, host)));
        return byAddress;
    }

    /** Returns the names of the hosts. */
    public LabNames names() {
        return new LabNames(run);
    }

    /**
     * Returns the name servers of a lab that this process started with {@link LabBuilder#names}.
     */
    public DnsServer dns() {
        return Objects.requireNonNull(dns, "this lab has no name servers");
    }

    private void putApart() {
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

    /** Takes hold of a lab that another process started; closing it ends that lab. */
    static Lab attach(LabState state, RunFolder run) {
        return new Lab(state.plan(), run, state.ownNetwork(), System.out::println);
    }

    public LabPlan plan() {
        return plan;
    }

    /** The folder of this run: logs, secrets, cluster file. */
    public RunFolder run() {
        return run;
    }

    /** All hosts. */
    public Set<String> hosts() {
        return hosts.names();
    }

    public HostState state(String host) {
        return hosts.state(host);
    }

    /** Kills everything on a host at once (SIGKILL); returns when the last process is gone. */
    public void kill(String host) {
        Cgroup cgroup = hosts.cgroup(host);
        Priority.AWAITED.take();
        try {
            // At once, as a power failure does it: not one process after the other.
            cgroup.kill();
        } finally {
            Priority.USUAL.take();
        }
        Await.until("the death of " + host, DEATH, () -> !cgroup.populated());
    }

    /** Makes a host hang: its processes stop where they are, its connections stay open. */
    public void freeze(String host) {
        hosts.cgroup(host).freeze();
    }

    public void thaw(String host) {
        hosts.cgroup(host).thaw();
    }

    /** Makes a host vanish from the network without a word. */
    public void cut(String host) {
        firewall.cut(host, hosts.addresses(host));
    }

    /** Brings a host that was cut back to the network. */
    public void heal(String host) {
        hosts.cgroup(host);
        firewall.heal(host);
    }

    /** Drops what one host sends to another, until {@link #healBetween} or {@link #healAll()}. */
    public void cutBetween(String sender, String receiver) {
        hosts.cgroup(sender);
        hosts.addresses(receiver).forEach(address -> firewall.cutBetween(sender, address));
    }

    /** Undoes {@link #cutBetween}. */
    public void healBetween(String sender, String receiver) {
        hosts.addresses(receiver).forEach(address -> firewall.healBetween(sender, address));
    }

    /**
     * What is done to its sites, each as a whole.
     *
     * @throws LabFailure when it has none
     */
    public LabSites sites() {
        if (!plan.has(LabPlan.Extra.TWO_SITES)) {
            throw new LabFailure(
                    "this lab has no sites", "Start one that has: ./pgbaton demo --sites --keep");
        }
        return new LabSites(this, servers, hosts, starting, firewall);
    }

    /** What puts hosts far from each other; not where the lab has regions. */
    public Distance distance() {
        firewall.requireAllowed();
        return new Distance(cgroups, processes, run, checkout().resolve("lab/target/classes"));
    }

    /**
     * Drops a standby's WAL stream from a primary, until {@link #healAll()}. The standby finds that
     * out after {@code wal_receiver_timeout} and dials afresh.
     */
    public void cutWalStream(String primary, String standby) {
        List<Integer> ports = walStreamPorts(primary, standby);
        if (ports.isEmpty()) {
            throw new LabFailure(
                    standby + " does not stream from " + primary, "Nothing is there to cut.");
        }
        ports.forEach(firewall::cutPort);
    }

    /**
     * Cuts a standby's WAL stream from a primary until {@link #healAll()}, and no other is made:
     * the standby gets nothing more from it. New ones are prevented first, for a standby may be
     * dialling afresh at this moment.
     */
    public void starve(String standby, String primary) {
        cutBetween(standby, primary);
        walStreamPorts(primary, standby).forEach(firewall::cutPort);
    }

    private List<Integer> walStreamPorts(String primary, String standby) {
        return new ClusterInspector(servers.postgres()).walStreamPorts(primary, standby);
    }

    /** Undoes every cut. */
    public void healAll() {
        firewall.healAll();
    }

    /** Starts what is down on a host and waits until it is ready; data are as they were left. */
    public void start(String host) {
        for (Server server : hosts.on(host)) {
            if (processes.pid(server.name(), host).isEmpty()) {
                starting.again(server);
            }
        }
    }

    /**
     * Starts the nodes of a further cluster, the first of which is its primary. They end with this
     * lab, and are none of its {@link #nodes} and {@link #hosts}.
     */
    public void startFurther(List<PostgresServer> nodes) {
        starting.further(nodes);
    }

    /**
     * To be called before something is measured: waits until the JVMs that have started lately
     * leave the processors alone, at most so long, and has the servers go first from then on that
     * would not have to wait for a processor on hosts of their own.
     */
    public void settle(Duration patience) {
        IdleProcessors.await(patience);
        starting.rank();
    }

    /**
     * Starts a dead node as its host does when it boots: {@code pgbaton node prepare} first, which
     * may have to wait until it is known what the node is to be. Returns at once; what fails stands
     * in the node's log.
     */
    public void restart(String node) {
        hosts.cgroup(node).create().thaw();
        Commands.start(restartScript().path().toString(), node(node).name());
    }

    /** Makes a dead node a standby of another from a fresh base backup, and starts it. */
    public void reclone(String node, String from) {
        node(node).reclone(node(from));
        start(node);
    }

    /** Ends a host's servers in good order. */
    public void stop(String host) {
        hosts.on(host)
                .forEach(server -> processes.signal(server.name(), host, server.stopSignal()));
        Cgroup cgroup = hosts.cgroup(host);
        Await.until("the orderly end of " + host, GOOD_ORDER, () -> !cgroup.populated());
    }

    /** Sends a signal to one server, for example KILL to the postmaster alone. */
    public void signal(String server, String signal) {
        processes.signal(server, hosts.server(server).host(), signal);
    }

    /** The process id of a server, if it runs. */
    public Optional<Long> pid(String server) {
        return processes.pid(server, hosts.server(server).host());
    }

    /** What the servers of a host said, as files. */
    public List<Path> logs(String host) {
        return hosts.on(host).stream().map(server -> run.log(server.name())).toList();
    }

    public PostgresServer node(String name) {
        return hosts.node(name);
    }

    public List<PostgresServer> nodes() {
        return servers.postgres();
    }

    /** The only node that is writable now; empty when there is none, or more than one. */
    public Optional<PostgresServer> primary() {
        List<PostgresServer> writable = new ClusterInspector(servers.postgres()).writable();
        return writable.size() == 1 ? Optional.of(writable.getFirst()) : Optional.empty();
    }

    /** Whether services of this kind run as native executables. */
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

    /** PostgreSQL's own, of the version that its nodes have. */
    public PostgresPrograms programs() {
        return new PostgresPrograms(run);
    }

    /** Where the nodes archive to, if they do. */
    public ArchiveRepository repository() {
        return new ArchiveRepository(run);
    }

    /** Where their repository is, if it was asked for on S3. */
    public S3Server s3() {
        return new S3Server(repository(), run);
    }

    /** What restarts a node's server and makes an old primary a standby on the way. */
    public RestartScript restartScript() {
        return new RestartScript(
                run, checkout(), names().in(etcdEndpoints()), servers.etcdOfNodes());
    }

    /**
     * Whether JVMs of this lab record what they learn, which makes them slow; the next lab's need
     * not.
     */
    public boolean recording() {
        return plan.training()
                && (command().recording() || servers.all().stream().anyMatch(Server::recording));
    }

    /** Gives each host a new certificate in the place of the one that it has. */
    public void renewCertificates() {
        hosts().forEach(host -> certificates().issue(host, certified(host), Certificates.LIFE));
    }

    /** With names, a node's certificate has no IP address, as is usual. */
    private Set<String> certified(String host) {
        Set<String> names = new TreeSet<>();
        hosts.addresses(host).forEach(address -> names.add(names().in(address)));
        if (plan.colocated() || !plan.nodeNames().contains(host)) {
            names.addAll(hosts.addresses(host));
        }
        return names;
    }

    /** The certificates of its hosts, where it was asked for with TLS. */
    public Certificates certificates() {
        return new Certificates(run);
    }

    /** What the pgbaton command and other clients need to get into etcd and Kafka. */
    public ClientAccess clientAccess() {
        return new ClientAccess(run);
    }

    /** What runs the pgbaton command against this lab. */
    public CommandJvm command() {
        return new CommandJvm(checkout(), run);
    }

    /**
     * http://host:port of each etcd member, separated by commas; of site a, where there are two.
     */
    public String etcdEndpoints() {
        return servers.etcdEndpoints();
    }

    public String kafkaBootstrap() {
        return servers.kafkaBootstrap();
    }

    /** The checkout that this lab's services come from. */
    public Path checkout() {
        return servers.checkoutFolder();
    }

    /** Makes this the lab that {@code ./pgbaton} speaks to while it is up. */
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

    /** Leaves the lab running when this process ends, for {@code ./pgbaton lab ...} to find. */
    public void keep() {
        LabState.read(run).ifPresent(state -> state.withKept().write(run));
        Runtime.getRuntime().removeShutdownHook(onExit);
    }

    /** Kills everything and removes its data; logs stay. */
    @Override
    public void close() {
        destroy(true);
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException e) {
            // The JVM is going down already, and the hook with it.
        }
    }

    private synchronized void destroy(boolean inGoodOrder) {
        if (!starting.stop() && inGoodOrder) {
            if (plan.training() && !plan.services().isEmpty()) {
                command().learn(etcdEndpoints(), servers.postgres().getFirst().name());
            }
            new Recordings(cgroups, processes).keep(servers.all(), progress);
        }
        cgroups.destroy();
        if (!cgroups.anyPopulated()) {
            KernelWorkers.asUsual();
        }
        if (dns != null) {
            dns.close();
            dns = null;
        }
        AotCache.tidy(run);
        firewall.healAll();
        if (plan.has(LabPlan.Extra.TWO_SITES) && firewall.allowed()) {
            // The labs of tests follow each other in one network.
            distance().close();
        }
        run.withdraw();
        run.tidy();
    }
}

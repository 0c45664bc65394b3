package io.pgbaton.lab;

import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.AgentScript;
import io.pgbaton.lab.server.ArchiveRepository;
import io.pgbaton.lab.server.EtcdServer;
import io.pgbaton.lab.server.KafkaBroker;
import io.pgbaton.lab.server.LabNames;
import io.pgbaton.lab.server.PgBackRestServer;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PgbatonService;
import io.pgbaton.lab.server.PgpoolServer;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.RestartScript;
import io.pgbaton.lab.server.S3Server;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Server;
import io.pgbaton.lab.server.ServiceKind;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the servers of a lab plan and assigns their addresses, which docs/design/lab.md lists.
 */
final class LabServers {
    private final LabPlan plan;
    private final RunFolder run;
    private final Secrets secrets;
    private final Path checkout = checkout();

    LabServers(LabPlan plan, RunFolder run) {
        this.plan = plan;
        this.run = run;
        this.secrets = new Secrets(run);
    }

    List<Server> all() {
        List<Server> servers = new ArrayList<>(postgres());
        servers.addAll(etcd());
        if (plan.has(LabPlan.Extra.PGBACKREST)) {
            ArchiveRepository repository = new ArchiveRepository(run);
            postgres().forEach(node -> servers.add(new PgBackRestServer(node, repository)));
        }
        if (plan.has(LabPlan.Extra.S3)) {
            servers.add(new S3Server(new ArchiveRepository(run), run));
        }
        if (plan.kafka()) {
            servers.add(kafka());
        }
        if (plan.pgbouncer()) {
            servers.add(pgbouncer());
        }
        if (twoSites()) {
            servers.add(pgbouncer(Site.B));
        }
        if (plan.has(LabPlan.Extra.PGPOOL)) {
            servers.add(pgpool());
        }
        servers.addAll(services());
        return servers;
    }

    List<PostgresServer> postgres() {
        List<PostgresServer> nodes = new ArrayList<>();
        for (int i = 1; i <= plan.nodes(); i++) {
            Optional<String> upstream = i == 1 ? Optional.empty() : Optional.of(nodeAddress(1));
            nodes.add(
                    new PostgresServer(
                            "pg" + i,
                            nodeAddress(i),
                            upstream,
                            patroniEtcd(),
                            false,
                            secrets,
                            run));
        }
        return nodes;
    }

    private @Nullable String patroniEtcd() {
        return plan.has(LabPlan.Extra.PATRONI)
                ? etcd().stream()
                        .map(member -> member.address() + ":2379")
                        .collect(Collectors.joining(","))
                : null;
    }

    List<EtcdServer> etcd() {
        List<EtcdServer.Member> members = new ArrayList<>();
        for (int i = 1; i <= plan.etcd(); i++) {
            String address = plan.colocated() ? nodeAddress(i) : "127.0.0.4" + i;
            members.add(new EtcdServer.Member("etcd" + i, address));
        }
        List<EtcdServer> servers = new ArrayList<>();
        for (EtcdServer.Member member : members) {
            int i = servers.size() + 1;
            String host = plan.colocated() ? "pg" + i : member.name();
            servers.add(
                    twoSites()
                            ? new EtcdServer(
                                    member.name(), host, member.address(), List.of(member), 0, run)
                            : new EtcdServer(
                                    member.name(),
                                    host,
                                    member.address(),
                                    members,
                                    plan.roundTrip(),
                                    run));
        }
        return servers;
    }

    KafkaBroker kafka() {
        return new KafkaBroker(
                "kafka1",
                "127.0.0.31",
                checkout.resolve("lab/broker/target/lib"),
                plan.training(),
                run);
    }

    PgBouncerServer pgbouncer() {
        boolean via = plan.has(LabPlan.Extra.PGBOUNCER_VIA_PGPOOL);
        InetSocketAddress upstream =
                via
                        ? pgpool().addresses().getFirst()
                        : postgres().getFirst().addresses().getFirst();
        return new PgBouncerServer("pgbouncer1", "127.0.0.21", upstream, !via, secrets, run);
    }

    PgBouncerServer pgbouncer(Site site) {
        InetSocketAddress primary = postgres().getFirst().addresses().getFirst();
        return switch (site) {
            case A -> pgbouncer();
            case B -> new PgBouncerServer("pgbouncer2", "127.0.0.23", primary, true, secrets, run);
        };
    }

    PgpoolServer pgpool() {
        List<String> nodes = postgres().stream().map(PostgresServer::address).toList();
        return new PgpoolServer("pgpool1", "127.0.0.22", nodes, secrets, run);
    }

    List<PgbatonService> services() {
        List<PgbatonService> services = new ArrayList<>();
        for (ServiceKind kind : ServiceKind.values()) {
            List<String> instances =
                    plan.services().stream()
                            .filter(service -> service.kind() == kind)
                            .map(LabPlan.Service::instance)
                            .toList();
            for (int i = 1; i <= instances.size(); i++) {
                services.add(
                        new PgbatonService(
                                kind,
                                instances.get(i - 1),
                                i,
                                checkout,
                                settings(kind, instances.get(i - 1)),
                                plan.jvmOptions().getOrDefault(kind, List.of()),
                                plan.training() && i == instances.size(),
                                run));
            }
        }
        return services;
    }

    /** Returns the etcd endpoints; in a two-site lab, those of site a. */
    String etcdEndpoints() {
        return twoSites()
                ? etcd(Site.A).clientUrl()
                : etcd().stream().map(EtcdServer::clientUrl).collect(Collectors.joining(","));
    }

    /** Returns the single etcd member of a site. */
    EtcdServer etcd(Site site) {
        return etcd().stream().filter(member -> site.has(member.host())).findFirst().orElseThrow();
    }

    /** Returns the etcd endpoints of each node's site, or an empty map if the lab has no sites. */
    Map<String, String> etcdOfNodes() {
        return twoSites()
                ? plan.nodeNames().stream()
                        .collect(
                                Collectors.toMap(
                                        node -> node, node -> etcd(Site.of(node)).clientUrl()))
                : Map.of();
    }

    String kafkaBootstrap() {
        return "127.0.0.31:" + kafka().addresses().getFirst().getPort();
    }

    Path checkoutFolder() {
        return checkout;
    }

    private Map<String, String> settings(ServiceKind kind, String instance) {
        Map<String, String> settings = new HashMap<>();
        settings.put("kafka.bootstrap.servers", kafkaBootstrap());
        settings.put(
                "pgbaton.etcd.endpoints",
                twoSites()
                        ? etcd(Site.of(kind.serverName(instance))).clientUrl()
                        : etcdEndpoints());
        if (twoSites() && kind == ServiceKind.HEALTH_MONITOR) {
            settings.put("pgbaton.vantage", Site.VANTAGE);
        }
        LabNames names = new LabNames(run);
        settings.replaceAll((_, value) -> names.in(value));
        if (kind == ServiceKind.FAILOVER_COORDINATOR) {
            settings.put("pgbaton.programs", RestartScript.path(run) + "," + AgentScript.path(run));
        }
        if (kind == ServiceKind.POOL_CONFIGURATOR) {
            settings.put("pgbaton.hosts-file", names.poolHosts().toString());
        }
        if (kind == ServiceKind.HEALTH_MONITOR && names.assigned()) {
            settings.put(
                    "pgbaton.advertised-address",
                    LabNames.of(kind.serverName(instance)) + ":" + kind.port());
        }
        return settings;
    }

    private boolean twoSites() {
        return plan.has(LabPlan.Extra.TWO_SITES);
    }

    private static String nodeAddress(int number) {
        return "127.0.0.1" + number;
    }

    /**
     * Finds the checkout from the location of the lab's classes or jar, which are in {@code
     * lab/target}.
     */
    private static Path checkout() {
        try {
            URI location =
                    LabServers.class.getProtectionDomain().getCodeSource().getLocation().toURI();
            Path at = Path.of(location);
            while (!at.endsWith("lab/target")) {
                at = at.getParent();
                if (at == null) {
                    throw new IllegalStateException("not run from a checkout: " + location);
                }
            }
            return at.resolve("../..").normalize();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}

package io.pgbaton.lab;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.Firewall;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.ProcessGroup;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Server;
import java.util.ArrayList;
import java.util.List;

/** Kills and boots whole sites of a two-site lab, and cuts the link between them. Thread-safe. */
public final class LabSites {
    private static final String ON_HOST = "echo $$ >\"$1\" && shift && exec \"$@\"";

    private final Lab lab;
    private final LabServers servers;
    private final LabHosts hosts;
    private final LabStart starting;
    private final Firewall firewall;

    LabSites(Lab lab, LabServers servers, LabHosts hosts, LabStart starting, Firewall firewall) {
        this.lab = lab;
        this.servers = servers;
        this.hosts = hosts;
        this.starting = starting;
        this.firewall = firewall;
    }

    public List<String> hosts(Site site) {
        return hosts.names().stream().filter(site::has).toList();
    }

    /**
     * Kills all hosts of a site first, and then waits for them to exit. Their ports then refuse
     * connections.
     */
    public void kill(Site site) {
        List<String> all = hosts(site);
        all.stream().map(hosts::group).toList().forEach(ProcessGroup::kill);
        all.forEach(lab::kill);
    }

    /**
     * Starts the stopped servers of a site, and waits for all except the database nodes. Those
     * start through {@link Lab#restart}, and may have to wait for the other site.
     */
    public void boot(Site site) {
        List<Server> down =
                servers.all().stream()
                        .filter(server ->
                                site.has(server.host()) && lab.pid(server.name()).isEmpty())
                        .toList();
        down.stream()
                .filter(server -> server.isInfrastructure() && !(server instanceof PostgresServer))
                .forEach(starting::restart);
        down.stream()
                .filter(PostgresServer.class::isInstance)
                .map(Server::name)
                .forEach(lab::restart);
        down.stream().filter(server -> !server.isInfrastructure()).forEach(starting::restart);
    }

    /** Drops all packets between the sites, including those of open connections. */
    public void cutLink() {
        firewall.cutFar();
    }

    /** Undoes {@link #cutLink}, as {@link Lab#healAll} does. */
    public void healLink() {
        firewall.healFar();
    }

    public String etcdEndpoints(Site site) {
        return servers.etcd(site).clientUrl();
    }

    public PgBouncerServer pgbouncer(Site site) {
        return servers.pgbouncer(site);
    }

    /**
     * Runs a command on the etcd host of a site, and returns its output. The command has the same
     * connectivity to the other site as the site's servers.
     *
     * @throws LabFailure if the command fails; the exception includes the end of its output
     */
    public String run(Site site, List<String> command) {
        ProcessGroup host = hosts.group(servers.etcd(site).host());
        List<String> arguments =
                new ArrayList<>(List.of("sh", "-c", ON_HOST, "-", host.members().toString()));
        arguments.addAll(command);
        return Commands.run(arguments.toArray(String[]::new));
    }
}

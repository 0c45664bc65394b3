package io.pgbaton.lab;

import io.pgbaton.lab.host.Cgroup;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.Firewall;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Server;
import java.util.ArrayList;
import java.util.List;

/**
 * What happens to the sites of a lab, each as a whole, and to the link between them. Thread-safe.
 */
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

    /** Kills all its hosts, and only then waits for their end. Their ports refuse from then on. */
    public void kill(Site site) {
        List<String> all = hosts(site);
        all.stream().map(hosts::cgroup).toList().forEach(Cgroup::kill);
        all.forEach(lab::kill);
    }

    /**
     * Starts what is down at a site, and waits for all but the nodes: those go through {@link
     * Lab#restart}, and may have to wait for the other site.
     */
    public void boot(Site site) {
        List<Server> down =
                servers.all().stream()
                        .filter(
                                server ->
                                        site.has(server.host()) && lab.pid(server.name()).isEmpty())
                        .toList();
        down.stream()
                .filter(server -> server.foundation() && !(server instanceof PostgresServer))
                .forEach(starting::again);
        down.stream()
                .filter(PostgresServer.class::isInstance)
                .map(Server::name)
                .forEach(lab::restart);
        down.stream().filter(server -> !server.foundation()).forEach(starting::again);
    }

    /** Drops all that the sites say to each other, on open connections too. */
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
     * Runs a command at a site, on the host of its etcd, and returns what it printed. The other
     * site is as far for it as for the servers.
     *
     * @throws LabFailure when it fails, with its last words
     */
    public String run(Site site, List<String> command) {
        Cgroup host = hosts.cgroup(servers.etcd(site).host());
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                ON_HOST,
                                "-",
                                host.folder().resolve("cgroup.procs").toString()));
        words.addAll(command);
        return Commands.run(words.toArray(String[]::new));
    }
}

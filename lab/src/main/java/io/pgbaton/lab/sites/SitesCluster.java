package io.pgbaton.lab.sites;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.Secrets.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Operates the cluster of a two-site lab, as an operator at either site would. */
public record SitesCluster(Lab lab) {

    /** Applies the cluster file at both sites, and waits until the cluster is fully healthy. */
    public void adopt() {
        lab.nodes().getFirst().asSuperuser("GRANT pg_checkpoint TO " + Role.CONTROL.user());
        apply(UnaryOperator.identity());
        awaitWhole();
    }

    /** Applies a modified cluster file at site a, and then at site b. */
    public void apply(UnaryOperator<String> change) {
        String file = new SitesClusterFile(lab).write(change).toString();
        for (Site site : Site.values()) {
            cli(site, "apply", "-f", file, "--site", site.label());
        }
    }

    /** Applies the cluster file at one site, with additional options. */
    public void apply(Site site, String... options) {
        String file = new SitesClusterFile(lab).write(UnaryOperator.identity()).toString();
        cli(
                site,
                Stream.concat(
                                Stream.of("apply", "-f", file, "--site", site.label()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    /**
     * Runs the pgbaton command at a site, against that site's etcd.
     *
     * @throws LabFailure if the exit status is not 0; the exception's advice is the command's
     *     output
     */
    public String cli(Site site, String... arguments) {
        List<String> command = new ArrayList<>(List.of("nice", "-n", "-10"));
        command.addAll(lab.command().words());
        command.add("--etcd=" + lab.sites().etcdEndpoints(site));
        command.addAll(List.of(arguments));
        return lab.sites().run(site, command);
    }

    public EtcdJsonClient etcd(Site site) {
        return new EtcdJsonClient(lab, lab.sites().etcdEndpoints(site));
    }

    /** Returns the topology in a site's etcd. At the standby site this is a copy. */
    public Topology topology(Site site) {
        return etcd(site)
                .get(Key.topology(LabClusterFile.CLUSTER))
                .orElseThrow(() ->
                        new LabFailure(
                                "cannot read the topology at site " + site.label() + " from etcd",
                                "Check that the site's etcd is running."));
    }

    /**
     * Waits until the cluster is fully healthy (see {@link TwoSiteHealth}), and returns the current
     * topology.
     */
    public Topology awaitWhole() {
        new TwoSiteHealth(this).await();
        return topology(Site.of(topology(Site.A).primary()));
    }
}

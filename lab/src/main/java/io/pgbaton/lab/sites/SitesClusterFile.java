package io.pgbaton.lab.sites;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Generates the cluster file that is applied at both sites. */
record SitesClusterFile(Lab lab) {

    /** Writes the file to the run directory, after applying a change to its text. */
    Path write(UnaryOperator<String> change) {
        Path file = lab.run().folder().resolve("cluster.yaml");
        RunFolder.writeAtomically(file, change.apply(text()));
        return file;
    }

    private String text() {
        return """
        apiVersion: pgbaton.io/v1
        kind: Cluster
        metadata: { name: %s }
        spec:
          engine: streaming
          sites: { first: a, second: b }
          nodes:
        %s  credentials:
            control: %s
            monitor: %s
            replication: { user: %s, passFile: %s }
          durability: { synchronousStandbys: 1, shrinkAfter: 10s, whenShort: block }
          failover: { mode: automatic, vantages: [%s], blockAfter: 0s }
          rejoin: { reclone: automatic }
        %s  pools:
        %s\
        """
                .formatted(
                        LabClusterFile.CLUSTER,
                        lab.nodes().stream()
                                .map(SitesClusterFile::node)
                                .collect(Collectors.joining()),
                        login(Role.CONTROL),
                        login(Role.MONITOR),
                        Role.REPLICATION.user(),
                        new Secrets(lab.run()).passFile(),
                        Site.VANTAGE,
                        lab.restartScript().section() + lab.repository().section(),
                        pool(Site.A) + pool(Site.B));
    }

    private static String node(PostgresServer node) {
        return "    - { name: %s, host: %s, port: 5432, region: dc-%3$s, priority: 100, site: %3$s }\n"
                .formatted(node.name(), node.address(), Site.of(node.name()).label());
    }

    private String pool(Site site) {
        PgBouncerServer pgbouncer = lab.sites().pgbouncer(site);
        return """
            - name: rw-%1$s
              site: %1$s
              type: pgbouncer
              admin: "%2$s:6432"
              databases: [orders]
              route: primary
              fragment: %3$s
              credentials: %4$s
        """
                .formatted(
                        site.label(),
                        pgbouncer.address(),
                        pgbouncer.fragment(),
                        login(Role.CONTROL));
    }

    private String login(Role role) {
        return "{ user: %s, passwordFile: %s }"
                .formatted(role.user(), new Secrets(lab.run()).file(role));
    }
}

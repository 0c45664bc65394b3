package io.pgbaton.cluster.spec;

/** Cluster files of cluster orders, as short as a file may be; with three nodes unless told. */
public final class ClusterFiles {

    private ClusterFiles() {}

    /**
     * @param node the name of a node by its number, such as {@code pg%d}
     * @param host its host, likewise
     * @param more further lines of the spec, indented by two
     */
    public static ClusterSpec orders(String node, String host, String more) {
        return orders(3, node, host, more);
    }

    /** With so many nodes; the rest is as in {@link #orders(String, String, String)}. */
    public static ClusterSpec orders(int count, String node, String host, String more) {
        return ClusterSpecReader.read(text(count, node, host, more), "the test");
    }

    /** The file itself. */
    public static String text(int count, String node, String host, String more) {
        StringBuilder nodes = new StringBuilder();
        for (int i = 1; i <= count; i++) {
            nodes.append(
                    "    - { name: %s, host: %s }\n"
                            .formatted(node.formatted(i), host.formatted(i)));
        }
        return """
                apiVersion: pgbaton.io/v1
                kind: Cluster
                metadata: { name: orders }
                spec:
                  engine: streaming
                  nodes:
                %s\
                  credentials:
                    control: { user: c, passwordFile: /nowhere/c }
                    monitor: { user: m, passwordFile: /nowhere/m }
                    replication: { user: r, passFile: /nowhere/r }
                %s\
                """
                .formatted(nodes, more);
    }

    /**
     * A cluster that Patroni runs.
     *
     * @param more further lines of the spec, indented by two
     */
    public static ClusterSpec patroni(String more) {
        return ClusterSpecReader.read(
                """
                apiVersion: pgbaton.io/v1
                kind: Cluster
                metadata: { name: orders }
                spec:
                  engine: patroni
                  credentials: { monitor: { user: m, passwordFile: /nowhere/m } }
                %s\
                """
                        .formatted(more),
                "the test");
    }

    /** The file of a cluster with pg1 to pg3 at site a, and pg4 and pg5 at site b. */
    public static String twoSitesText(String keys) {
        return text(5, "pg%d", "10.0.0.%d", "  sites: { first: a, second: b" + keys + " }\n")
                .replaceAll("([123]) }", "$1, site: a }")
                .replaceAll("([45]) }", "$1, site: b }");
    }

    /**
     * That cluster, as a site sees it.
     *
     * @param keys further ones of {@code sites}, each after a comma
     */
    public static ClusterSpec atSite(String site, String keys) {
        return ClusterSpecReader.stored(SiteText.at(twoSitesText(keys), site));
    }
}

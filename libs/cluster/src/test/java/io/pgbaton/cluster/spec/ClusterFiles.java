package io.pgbaton.cluster.spec;

/** Builds minimal cluster files for a cluster named orders, with three nodes by default. */
public final class ClusterFiles {

    private ClusterFiles() {}

    /**
     * Returns a cluster with three nodes.
     *
     * @param node the format that turns a node's number into its name, such as {@code pg%d}
     * @param host the format that turns a node's number into its host
     * @param more additional lines of the spec, indented by two spaces
     */
    public static ClusterSpec orders(String node, String host, String more) {
        return orders(3, node, host, more);
    }

    /**
     * Returns a cluster with the given number of nodes. The other parameters are as in {@link
     * #orders(String, String, String)}.
     */
    public static ClusterSpec orders(int count, String node, String host, String more) {
        return ClusterSpecReader.read(text(count, node, host, more), "the test");
    }

    /** Returns the YAML text of such a cluster file. */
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
     * Returns a cluster that Patroni manages.
     *
     * @param more additional lines of the spec, indented by two spaces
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

    /** Returns the file of a cluster with pg1 to pg3 at site a, and pg4 and pg5 at site b. */
    public static String twoSitesText(String keys) {
        return text(5, "pg%d", "10.0.0.%d", "  sites: { first: a, second: b" + keys + " }\n")
                .replaceAll("([123]) }", "$1, site: a }")
                .replaceAll("([45]) }", "$1, site: b }");
    }

    /**
     * Returns the two-site cluster as seen from the given site.
     *
     * @param keys additional keys of {@code sites}, each preceded by a comma
     */
    public static ClusterSpec atSite(String site, String keys) {
        return ClusterSpecReader.readStored(SiteText.forSite(twoSitesText(keys), site));
    }
}

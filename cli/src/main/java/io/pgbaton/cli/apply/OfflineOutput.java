package io.pgbaton.cli.apply;

import io.pgbaton.cli.Pgbaton;
import java.util.List;
import java.util.Map;

/**
 * Prints the result of {@code apply --offline}: that a document is valid, and what cannot be
 * checked without etcd and the servers.
 */
final class OfflineOutput {

    private static final List<String> UNCHECKED_FOR_CLUSTER =
            List.of(
                    "conflicts with the current configuration: removed nodes, changed addresses, sites, other clusters",
                    "whether its nodes and pools are reachable, and whether a new cluster can be adopted",
                    "whether the files and commands that it refers to exist on the services' hosts");

    private static final List<String> UNCHECKED_FOR_RECEIVER =
            List.of(
                    "whether the files that it refers to exist on the gateways' hosts",
                    "whether alerts can be delivered");

    private final Pgbaton root;

    OfflineOutput(Pgbaton root) {
        this.root = root;
    }

    /** Reports a valid cluster document and returns the exit status. */
    int printValidCluster(String name) {
        return printResult("cluster", name, UNCHECKED_FOR_CLUSTER);
    }

    /** Reports a valid receiver document and returns the exit status. */
    int printValidReceiver(String name) {
        return printResult("receiver", name, UNCHECKED_FOR_RECEIVER);
    }

    private int printResult(String kind, String name, List<String> unchecked) {
        if (root.json()) {
            root.printJson(Map.of(kind, name, "outcome", "reads", "notChecked", unchecked));
        } else {
            root.out()
                    .println(
                            kind
                                    + " "
                                    + name
                                    + " reads; the document is valid, and nothing was contacted or stored");
            unchecked.forEach(what -> root.out().println("  not checked: " + what));
        }
        return 0;
    }
}

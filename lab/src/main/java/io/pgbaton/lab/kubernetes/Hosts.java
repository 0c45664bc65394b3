package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.host.Commands;
import java.util.ArrayList;
import java.util.List;

/** Controls the power and the network of the hosts that lab/kubernetes/kube has started. */
final class Hosts {

    /**
     * The environment variable that contains the command line of lab/kubernetes/kube, one argument
     * per line.
     */
    static final String COMMAND = "PGBATON_TEST_KUBE";

    private Hosts() {}

    /** Runs a lab/kubernetes/kube command, such as {@code kill node-1}, and returns its output. */
    static String kube(String... command) {
        List<String> all = new ArrayList<>(System.getenv(COMMAND).lines().toList());
        all.addAll(List.of(command));
        return Commands.run(all.toArray(String[]::new));
    }
}

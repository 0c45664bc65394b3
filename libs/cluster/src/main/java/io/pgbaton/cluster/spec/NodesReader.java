package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.domain.SlotNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Reads {@code spec.nodes}. */
final class NodesReader {

    /**
     * The maximum length of a node name: the 63 bytes of a slot name, less {@code pgbaton_}, a
     * twelve-digit epoch and {@code _}.
     */
    private static final int MAX_NAME = 63 - "pgbaton_".length() - 12 - 1;

    /**
     * The application names of PostgreSQL's own programs, which are not allowed as node names. A
     * primary identifies standbys by application_name, ignoring case, so such a program could
     * acknowledge commits in place of the node.
     */
    private static final Set<String> TAKEN =
            Set.of("walreceiver", "pg_receivewal", "pg_recvlogical", "pg_basebackup");

    private final Uniqueness names = new Uniqueness("give each node its own name");
    private final Uniqueness endpoints =
            new Uniqueness("each node must be a different server, so correct the host or the port");
    private final Map<String, String> slots = new HashMap<>();

    List<ClusterSpec.Node> read(Section spec, SitesReader sites) {
        List<ClusterSpec.Node> nodes = new ArrayList<>();
        for (Section section : spec.sections("nodes")) {
            ClusterSpec.Node node =
                    new ClusterSpec.Node(
                            section.required("name", "", ValueSyntax.NODE),
                            section.required("host", "", ValueSyntax.HOST),
                            section.optional("port", 5432, ValueSyntax.PORT),
                            section.optional("region", "default", ValueSyntax.REGION),
                            section.optional("priority", 100, ScalarReader.integer(0, 1000)),
                            section.optional("promotable", true, ScalarReader.bool()));
            sites.readSite(node, section);
            section.reportUnknownKeys();
            checkName(node.name(), section);
            names.check(node.name(), node.name(), section, "name");
            if (!node.host().isEmpty()) {
                String endpoint = node.endpoint();
                String key = section.has("host") ? "host" : "port";
                endpoints.check(Hosts.normalizedEndpoint(endpoint), endpoint, section, key);
            }
            nodes.add(node);
        }
        checkCount(nodes, spec);
        checkLoopback(nodes, spec);
        return nodes;
    }

    private void checkName(String name, Section section) {
        if (name.length() > MAX_NAME) {
            section.reportProblem(
                    "name",
                    name.length()
                            + " characters are too long, because the node's replication slot name also includes"
                            + " the epoch; use at most "
                            + MAX_NAME);
        }
        if (TAKEN.contains(name.toLowerCase(Locale.ROOT))) {
            section.reportProblem(
                    "name",
                    name
                            + " is the application_name of a PostgreSQL program, which could then acknowledge"
                            + " commits in the node's place; choose another name");
        }
        String slot = SlotNames.suffix(name);
        if (slot.startsWith("pgbaton_")) {
            section.reportProblem(
                    "name",
                    name
                            + " is reserved: pgbaton uses names that begin with pgbaton_ internally; choose another name");
        }
        String other = slots.putIfAbsent(slot, name);
        if (other != null && !other.equals(name)) {
            section.reportProblem(
                    "name",
                    name
                            + " and "
                            + other
                            + " would share the replication slot "
                            + slot
                            + " (slot names ignore case and replace punctuation with _); choose names that differ"
                            + " in a letter or digit");
        }
    }

    /**
     * Rejects a mix of loopback and other addresses. A standby on another host would connect to its
     * own host instead of a primary that has a loopback address.
     */
    private static void checkLoopback(List<ClusterSpec.Node> nodes, Section spec) {
        List<String> looped =
                nodes.stream()
                        .filter(n -> Hosts.loopback(n.host()))
                        .map(ClusterSpec.Node::name)
                        .toList();
        long placed = nodes.stream().filter(n -> !n.host().isEmpty()).count();
        if (!looped.isEmpty() && looped.size() < placed) {
            spec.reportProblem(
                    "nodes",
                    String.join(", ", looped)
                            + (looped.size() == 1 ? " listens" : " listen")
                            + " on a loopback address and the other nodes do not, so standbys on other hosts"
                            + " would connect to their own host instead; use an address that all"
                            + " hosts can reach");
        }
    }

    private static void checkCount(List<ClusterSpec.Node> nodes, Section spec) {
        if (nodes.size() < 2) {
            spec.reportProblem(
                    "nodes",
                    "a cluster needs at least two nodes, but this one has "
                            + nodes.size()
                            + "; declare the primary and its standbys");
        } else if (nodes.stream().filter(ClusterSpec.Node::promotable).count() < 2) {
            spec.reportProblem(
                    "nodes",
                    "fewer than two nodes are promotable, so no standby could replace the primary; make"
                            + " a second node promotable");
        }
    }
}

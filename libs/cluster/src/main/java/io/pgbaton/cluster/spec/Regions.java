package io.pgbaton.cluster.spec;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The content of {@code spec.regions}: where etcd's members and pgbaton's services run, if not on a
 * node's host.
 *
 * @param byHost the region of each listed host, by its name in lower case
 */
public record Regions(Map<String, String> byHost) {

    public static final Regions NONE = new Regions(Map.of());

    public Regions {
        byHost = Map.copyOf(byHost);
    }

    static Regions read(Section spec) {
        Section section = spec.optionalSection("regions");
        Map<String, String> byHost = new HashMap<>();
        for (String region : section.keys()) {
            for (Section.Item<String> host : section.list(region, ValueSyntax.HOST)) {
                String other = byHost.put(host.value().toLowerCase(Locale.ROOT), region);
                if (other != null && !other.equals(region)) {
                    section.reportProblem(
                            region,
                            "lists %s, which is also in %s; remove one of them"
                                    .formatted(host.value(), other));
                }
            }
        }
        return new Regions(byHost);
    }

    /**
     * Returns the region of a component, or empty if it is unknown.
     *
     * @param host the host in the component's address
     * @param name its vantage or instance name, which may be that of a node or of a node's region
     */
    public Optional<String> of(List<ClusterSpec.Node> nodes, String host, String name) {
        return Optional.ofNullable(byHost.get(host.toLowerCase(Locale.ROOT)))
                .or(() ->
                        nodes.stream()
                                .filter(node ->
                                        node.host().equalsIgnoreCase(host)
                                                || node.name().equals(name)
                                                || node.region().equals(name))
                                .map(ClusterSpec.Node::region)
                                .findFirst());
    }
}

package io.pgbaton.cluster.spec;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Reads {@code spec.sites}, and the site of each node and pool. */
final class SitesReader {
    private final Section spec;
    private final boolean declared;
    private final String first;
    private final String second;
    private final String localSite;
    private final Duration maxLag;
    private final Sites.AfterOutage afterOutage;
    private final Map<ClusterSpec.Node, String> nodes = new LinkedHashMap<>();
    private final Map<ClusterSpec.Pool, String> pools = new LinkedHashMap<>();

    /** Returns a reader for a cluster that cannot have sites, whatever its file declares. */
    static SitesReader none(Section spec) {
        return new SitesReader(spec, false);
    }

    /** Returns a reader for the sites that the file declares, if any. */
    static SitesReader of(Section spec) {
        return new SitesReader(spec, spec.has("sites"));
    }

    private SitesReader(Section spec, boolean declared) {
        this.spec = spec;
        Section section = spec.optionalSection("sites");
        this.declared = declared;
        this.first = declared ? section.required("first", "", ValueSyntax.NAME) : "";
        this.second = declared ? section.required("second", "", ValueSyntax.NAME) : "";
        this.localSite = section.optional(SiteText.HERE, first, this::name);
        this.maxLag =
                section.optional(
                        "maxLag",
                        Duration.ofMinutes(1),
                        ScalarReader.duration(Duration.ofSeconds(10), Duration.ofDays(1)));
        this.afterOutage =
                section.optional(
                        "afterOutage",
                        Sites.AfterOutage.WAIT,
                        ScalarReader.oneOf(Sites.AfterOutage.class, Map.of()));
        if (declared) {
            section.reportUnknownKeys();
        }
        if (!first.isEmpty() && first.equals(second)) {
            section.reportProblem(
                    "second",
                    first + " is already the name of the first site; give each site its own name");
        }
    }

    private String name(ScalarNode scalar) throws ScalarReader.Refused {
        String name = ValueSyntax.NAME.of(scalar);
        if (!first.isEmpty() && !second.isEmpty() && !List.of(first, second).contains(name)) {
            throw new ScalarReader.Refused(
                    "%s is not declared in spec.sites; use %s or %s"
                            .formatted(name, first, second));
        }
        return name;
    }

    /**
     * Reads the site of a node. Call this before {@link Section#reportUnknownKeys} of the node's
     * section.
     */
    void readSite(ClusterSpec.Node node, Section section) {
        nodes.put(node, site(section));
    }

    /**
     * Reads the site of a pool. Call this before {@link Section#reportUnknownKeys} of the pool's
     * section.
     */
    void readSite(ClusterSpec.Pool pool, Section section) {
        pools.put(pool, site(section));
        if (declared && pool.type() != ClusterSpec.PoolType.PGBOUNCER) {
            section.reportProblem(
                    "type",
                    "only PgBouncer is supported with two sites; declare only pgbouncer pools");
        }
    }

    private String site(Section section) {
        if (!declared) {
            section.rejectInapplicable(
                    "site",
                    "requires spec.sites, which names both sites; add that section, or remove this key");
            return "";
        }
        return section.required("site", "", this::name);
    }

    /**
     * Returns whether two pools are at different sites, and therefore certainly on different hosts.
     */
    boolean atDifferentSites(ClusterSpec.Pool one, ClusterSpec.Pool other) {
        return !Objects.equals(pools.get(one), pools.get(other));
    }

    /**
     * Returns the cluster as seen from the local site, after checking that each site has enough
     * nodes to run the cluster by itself.
     */
    ClusterSpec validatedLocalView(ClusterSpec all) {
        if (!declared) {
            return all;
        }
        if (!nodes.containsValue("") && !first.equals(second)) {
            List.of(first, second).forEach(site -> check(site, all.durability()));
        }
        List<ClusterSpec.Node> remote =
                all.nodes().stream().filter(node -> !localSite.equals(nodes.get(node))).toList();
        return all.at(
                new Sites(first, second, localSite, maxLag, afterOutage, remote),
                all.nodes().stream().filter(node -> !remote.contains(node)).toList(),
                all.pools().stream().filter(pool -> localSite.equals(pools.get(pool))).toList());
    }

    private void check(String site, ClusterSpec.Durability durability) {
        long promotable =
                nodes.entrySet().stream()
                        .filter(node -> node.getValue().equals(site) && node.getKey().promotable())
                        .count();
        int needed = Math.max(1, durability.synchronousStandbys()) + 1;
        if (promotable < needed && !site.isEmpty()) {
            spec.reportProblem(
                    "nodes",
                    "site %s needs %d promotable nodes to run as the active site, but has %d; declare more nodes at that site"
                            .formatted(site, needed, promotable));
        }
    }
}

package io.pgbaton.cluster.spec;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Reads {@code spec.failover}, which defines when the primary is declared failed and what happens
 * then.
 */
final class FailoverReader {

    private static final List<String> DEFAULT_VANTAGES = List.of("a", "b", "c");

    private FailoverReader() {}

    static ClusterSpec.Failover read(Section spec, List<ClusterSpec.Node> nodes) {
        Section section = spec.optionalSection("failover");
        ClusterSpec.Failover failover =
                new ClusterSpec.Failover(
                        section.optional(
                                "mode",
                                ClusterSpec.Mode.AUTOMATIC,
                                ScalarReader.oneOf(ClusterSpec.Mode.class, Map.of())),
                        vantages(section),
                        section.optional(
                                "refusedGap",
                                Duration.ofMillis(50),
                                ScalarReader.duration(
                                        Duration.ofMillis(10), Duration.ofSeconds(10))),
                        section.optional(
                                "silence",
                                Duration.ofSeconds(3),
                                ScalarReader.duration(
                                        Duration.ofSeconds(1), Duration.ofMinutes(10))),
                        section.optional(
                                "restartGrace",
                                Duration.ofSeconds(5),
                                ScalarReader.duration(Duration.ZERO, Duration.ofMinutes(10))),
                        section.nullable(
                                "blockAfter",
                                ScalarReader.duration(Duration.ZERO, Duration.ofDays(30))),
                        section.optional("maxLagBytes", 1L << 20, ScalarReader.size()),
                        section.optional(
                                "region",
                                ClusterSpec.Region.ANY,
                                ScalarReader.oneOf(ClusterSpec.Region.class, Map.of())),
                        reaction(section, "onDiskFull"),
                        reaction(section, "onReadOnly"),
                        section.optional(
                                "noLogins",
                                ClusterSpec.Failover.NO_LOGINS,
                                FailoverReader::readNoLogins),
                        section.optional(
                                "promotionTimeout",
                                ClusterSpec.Failover.PROMOTION_TIMEOUT,
                                ScalarReader.duration(Duration.ofSeconds(5), Duration.ofHours(1))),
                        section.optional(
                                "waitForPrimary",
                                ClusterSpec.Failover.WAIT_FOR_PRIMARY,
                                ScalarReader.duration(Duration.ZERO, Duration.ofDays(1))));
        section.reportUnknownKeys();
        if (failover.refusedGap().compareTo(failover.silence()) >= 0) {
            section.reportProblem(
                    "refusedGap",
                    Quantity.format(failover.refusedGap())
                            + " is not shorter than silence ("
                            + Quantity.format(failover.silence())
                            + "), so refused connections, which prove a failure, would be detected later than a mere timeout;"
                            + " shorten refusedGap");
        }
        if (failover.region() == ClusterSpec.Region.SAME && !anyRegionHasTwoPromotable(nodes)) {
            section.reportProblem(
                    "region",
                    "same restricts automatic failover to the old primary's region, but no region has"
                            + " two promotable nodes, so no standby could ever be promoted; use region: any, or"
                            + " declare a second promotable node in a region");
        }
        return failover;
    }

    /**
     * Reads the value of {@code noLogins}: a duration, or {@code alert}, which is returned as zero.
     */
    private static Duration readNoLogins(ScalarNode scalar) throws ScalarReader.Refused {
        return scalar.getValue().equals("alert")
                ? Duration.ZERO
                : ScalarReader.duration(Duration.ofSeconds(10), Duration.ofHours(1)).of(scalar);
    }

    private static ClusterSpec.Reaction reaction(Section section, String key) {
        return section.optional(
                key,
                ClusterSpec.Reaction.ALERT,
                ScalarReader.oneOf(ClusterSpec.Reaction.class, Map.of()));
    }

    private static List<String> vantages(Section section) {
        if (!section.has("vantages")) {
            return DEFAULT_VANTAGES;
        }
        Map<String, Integer> lines = new HashMap<>();
        List<String> vantages = new ArrayList<>();
        List<Section.Item<String>> items = section.requiredList("vantages", ValueSyntax.PLACE);
        for (Section.Item<String> item : items) {
            Integer before = lines.putIfAbsent(item.value(), item.line());
            if (before != null) {
                section.reportProblem(
                        "vantages",
                        item.value()
                                + " is used twice (also line "
                                + before
                                + "); list each vantage only once");
            }
            vantages.add(item.value());
        }
        int count = vantages.size();
        if (count > 0 && count % 2 == 0) {
            section.reportProblem(
                    "vantages",
                    count
                            + " vantages need a majority of "
                            + (count / 2 + 1)
                            + " and are no more fault-tolerant than "
                            + (count - 1)
                            + ", of which "
                            + (count - 1) / 2
                            + " may fail; list an odd number ("
                            + (count - 1)
                            + " with a majority of "
                            + count / 2
                            + ", or "
                            + (count + 1)
                            + " with "
                            + (count / 2 + 1)
                            + ")");
        }
        return vantages;
    }

    /** Returns whether any region has two promotable nodes. */
    private static boolean anyRegionHasTwoPromotable(List<ClusterSpec.Node> nodes) {
        Set<String> regions = new HashSet<>();
        return nodes.stream()
                .filter(ClusterSpec.Node::promotable)
                .anyMatch(node -> !regions.add(node.region()));
    }
}

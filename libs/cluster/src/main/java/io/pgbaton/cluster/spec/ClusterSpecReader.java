package io.pgbaton.cluster.spec;

import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Parses and strictly validates a cluster file. All unknown, missing, duplicate and impossible
 * entries are reported together, each with its line number. The reader opens no files and contacts
 * no servers.
 */
public final class ClusterSpecReader {

    /**
     * The maximum length of a cluster file in characters. etcd accepts values of at most 1.5 MB,
     * less the overhead around them.
     */
    static final int MAX_LENGTH = 500_000;

    private static final ScalarReader<String> DIFFERENCE =
            ScalarReader.text(
                    Pattern.compile("[\\w.$]+([:@]\\P{Cntrl}+)?"),
                    "the name shown in the not-ready alert, such as timezone, slot:cdc or archive_mode@pg3");

    private final Problems problems;

    private ClusterSpecReader(Problems problems) {
        this.problems = problems;
    }

    /**
     * Parses the text of a cluster file.
     *
     * @param source the name of the file in messages
     * @throws InvalidSpec if the file is invalid; the exception lists all problems
     */
    public static ClusterSpec read(String yaml, String source) throws InvalidSpec {
        return read(yaml, new Problems(source, false));
    }

    /**
     * Parses a cluster file stored in etcd, which {@link #read} of this or a later version has
     * already accepted. Sections, keys and pool types that this version does not know are ignored.
     *
     * @throws UnknownEngine if this version does not support the cluster's engine, and must not
     *     manage it
     * @throws InvalidSpec if the file is invalid nevertheless
     */
    public static ClusterSpec readStored(String yaml) throws InvalidSpec {
        return read(yaml, new Problems("the stored cluster file", true));
    }

    private static ClusterSpec read(String yaml, Problems problems) {
        Node root = compose(yaml, problems);
        problems.throwIfAny();
        if (root == null) {
            problems.add(1, "", "is empty; docs/reference/cluster-file.md has an example");
            throw problems.found();
        }
        ClusterSpec spec = new ClusterSpecReader(problems).document(root);
        problems.throwIfAny();
        return spec;
    }

    /**
     * Parses the text into a YAML tree. Returns null if the text is empty, or after reporting a
     * problem that prevents parsing.
     */
    static @Nullable Node compose(String yaml, Problems problems) {
        if (yaml.length() > MAX_LENGTH) {
            problems.add(
                    1,
                    "",
                    "has more than " + MAX_LENGTH + " characters, too many to be stored in etcd");
            return null;
        }
        try {
            Node root = new Yaml(new LoaderOptions()).compose(new StringReader(yaml));
            if (root != null) {
                MergeKeys.resolve(root);
            }
            return root;
        } catch (MarkedYAMLException e) {
            int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
            problems.add(line, "", "is not valid YAML: " + e.getProblem());
        } catch (YAMLException e) {
            problems.add(
                    1,
                    "",
                    "is not valid YAML: "
                            + ScalarReader.abbreviate(String.valueOf(e.getMessage())));
        }
        return null;
    }

    private ClusterSpec document(Node root) {
        Section document = Section.of(root, "", problems);
        document.required("apiVersion", "", constant("pgbaton.io/v1"));
        document.required("kind", "", DocumentKind.CLUSTER.reader());
        Section metadata = document.requiredSection("metadata");
        String name = metadata.required("name", "", ValueSyntax.NAME);
        metadata.reportUnknownKeys();
        ClusterSpec spec = spec(name, document.requiredSection("spec"));
        document.reportUnknownKeys();
        return spec;
    }

    private ClusterSpec spec(String name, Section section) {
        boolean atSite = section.text("engine").equals(SiteText.ENGINE);
        if (!atSite && section.isLater("engine", ClusterSpec.Engine.class)) {
            throw new UnknownEngine(name, section.text("engine"));
        }
        ClusterSpec.Engine engine =
                section.required(
                        "engine",
                        ClusterSpec.Engine.STREAMING,
                        atSite
                                ? any -> ClusterSpec.Engine.STREAMING
                                : ScalarReader.oneOf(ClusterSpec.Engine.class, Map.of()));
        if (engine == ClusterSpec.Engine.PATRONI) {
            return PatroniReader.read(name, section);
        }
        SitesReader sites = SitesReader.of(section);
        List<ClusterSpec.Node> nodes = new NodesReader().read(section, sites);
        ClusterSpec.Credentials credentials = CredentialsReader.read(section);
        ClusterSpec spec =
                new ClusterSpec(
                        name,
                        engine,
                        nodes,
                        credentials,
                        durability(section, nodes),
                        FailoverReader.read(section, nodes),
                        CommandReader.read(
                                section, "fence", Duration.ofSeconds(2), Duration.ofSeconds(30)),
                        CommandReader.read(
                                section, "restart", Duration.ofSeconds(30), Duration.ofMinutes(10)),
                        rejoin(section),
                        new PoolsReader(sites).read(section, nodes, credentials),
                        null,
                        BackupReader.read(section, name),
                        Reads.read(section),
                        DrainPolicy.read(section),
                        null,
                        allowedDifferences(section),
                        Parameters.read(section),
                        Regions.read(section));
        section.reportUnknownKeys();
        return sites.validatedLocalView(spec);
    }

    private ClusterSpec.Durability durability(Section spec, List<ClusterSpec.Node> nodes) {
        Section section = spec.optionalSection("durability");
        ClusterSpec.Durability durability =
                new ClusterSpec.Durability(
                        section.optional("synchronousStandbys", 1, ScalarReader.integer(0, 100)),
                        section.optional(
                                "shrinkAfter",
                                Duration.ofSeconds(10),
                                ScalarReader.duration(Duration.ofSeconds(1), Duration.ofDays(1))),
                        section.optional(
                                "whenShort",
                                ClusterSpec.WhenShort.BLOCK,
                                ScalarReader.oneOf(ClusterSpec.WhenShort.class, Map.of())));
        section.reportUnknownKeys();
        int n = durability.synchronousStandbys();
        long promotable = nodes.stream().filter(ClusterSpec.Node::promotable).count();
        if (n == 0 && durability.whenShort() == ClusterSpec.WhenShort.BLOCK) {
            section.reportProblem(
                    "synchronousStandbys",
                    "0 acknowledges commits that no standby has, so a failover may lose them;"
                            + " use at least 1, or accept the data loss with whenShort: degrade");
        } else if (promotable >= 2 && n > promotable - 1) {
            section.reportProblem(
                    "synchronousStandbys",
                    n
                            + " standbys must acknowledge each commit, but besides the primary only "
                            + (promotable - 1)
                            + " promotable nodes are declared, so every commit would block; lower the value or add"
                            + " nodes");
        }
        return durability;
    }

    private static ClusterSpec.Rejoin rejoin(Section spec) {
        Section section = spec.optionalSection("rejoin");
        ClusterSpec.Rejoin rejoin =
                new ClusterSpec.Rejoin(
                        section.nullable(
                                "reclone",
                                ScalarReader.oneOf(ClusterSpec.Reclone.class, Map.of())));
        section.reportUnknownKeys();
        return rejoin;
    }

    static List<String> allowedDifferences(Section spec) {
        return spec.list("allowedDifferences", DIFFERENCE).stream()
                .map(Section.Item::value)
                .toList();
    }

    static ScalarReader<String> constant(String expected) {
        return scalar -> {
            if (!scalar.getValue().equals(expected)) {
                throw new ScalarReader.Refused(
                        "\""
                                + ScalarReader.abbreviate(scalar.getValue())
                                + "\" is not known to this version of pgbaton; use "
                                + expected);
            }
            return expected;
        };
    }
}

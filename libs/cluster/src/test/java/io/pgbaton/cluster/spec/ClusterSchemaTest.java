package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.DialectId;
import io.pgbaton.cluster.manual.ManualPages;
import io.pgbaton.cluster.spec.SchemaSamples.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that share/cluster.schema.json and the readers accept the same documents. */
class ClusterSchemaTest {

    private static final Map<String, List<JsonNode>> SCHEMA_KEYS = ClusterSchema.keys();

    /** Matches a Java string literal that could be the name of a key. */
    private static final Pattern WORD = Pattern.compile("\"([a-z]\\w*)\"");

    /** Matches a Java text block that contains a document. */
    private static final Pattern TEXT_BLOCK =
            Pattern.compile("(?s)\"\"\"\\n( *apiVersion: pgbaton.*?)\"\"\"");

    private static final Pattern CHOICES =
            Pattern.compile("is (?:unknown|not known to this version of pgbaton); use ([^;]+)");

    /** Values at the limits of each type, and the variants that {@code apply} corrects. */
    private static final JsonNode UNUSUAL_VALUES =
            ClusterSchema.parse(
                    """
                    [0, 1, 100, 1000, 9999, 65535, "5432", " 1 ", false, "True", "off", "Y", "0", 0s,
                     10min, 1.5 minutes, 2 hours, 1d, 500000us, alert, 16 MB, 1.5GB, 1TB, 2KiB, A_b.c-1,
                     "fd00::1", "[fd00::1]", "[fd00::1]:6432", bücher.example, /a b/ü, a$b@c, service,
                     [], {}, [A.b_1], ["slot:a b@pg1"], [/bin/x y, "{host}"]]
                    """);

    @Test
    void shouldBeAValidSchema() {
        // Given
        var metaSchema =
                SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                        .getSchema(SchemaLocation.of(DialectId.DRAFT_7));

        // When, Then
        assertThat(metaSchema.validate(ClusterSchema.TREE.toString(), InputFormat.JSON)).isEmpty();
    }

    @Test
    void shouldDefineExactlyTheKeysOfTheSamples() {
        // When
        List<String> paths = SchemaSamples.distinctKeys().stream().map(Key::path).toList();

        // Then
        assertThat(SCHEMA_KEYS.keySet()).containsExactlyInAnyOrderElementsOf(paths);
        for (JsonNode sample : SchemaSamples.DOCUMENTS) {
            assertThat(problems(sample.toString())).isEmpty();
            assertThat(ClusterSchema.errors(sample)).isEmpty();
        }
    }

    @Test
    void shouldDefineEveryKeyThatAReaderKnows() throws IOException {
        // Given: every word in the readers' sources, because some keys are read only if present
        Set<String> words = new TreeSet<>();
        for (Path source : files(Path.of("src/main/java/io/pgbaton/cluster/spec"))) {
            WORD.matcher(Files.readString(source)).results().forEach(w -> words.add(w.group(1)));
        }

        // When: all of them are added to each section
        Set<String> known = new TreeSet<>();
        for (Key key : SchemaSamples.firstKeys()) {
            JsonNode document = key.document().deepCopy();
            ObjectNode section = (ObjectNode) document.at(key.pointer().head());
            words.forEach(word -> section.putIfAbsent(word, NullNode.getInstance()));
            Set<String> unknown = new HashSet<>();
            for (InvalidSpec.Problem problem : problems(document.toString())) {
                if (problem.reason().startsWith("unknown key")) {
                    unknown.add(problem.path().replaceFirst(".*\\.", ""));
                }
            }
            words.stream()
                    .filter(word -> !unknown.contains(word))
                    .forEach(word -> known.add(key.sibling(word).path()));
        }

        // Then: the reader knows sslpassword only in order to reject it
        known.remove("/spec/credentials/replication/options/sslpassword");
        assertThat(SCHEMA_KEYS.keySet()).containsExactlyInAnyOrderElementsOf(known);
    }

    @Test
    void shouldAllowAKeyOnlyInTheVariantsOfASectionThatHaveIt() {
        // Given
        List<Key> all = SchemaSamples.distinctKeys();

        for (Key first : SchemaSamples.firstKeys()) {
            for (Key other : all) {
                Key added = first.sibling(other.name());
                if (added.path().equals(other.path()) && added.value().isMissingNode()) {
                    // When
                    JsonNode document = added.with(other.value());

                    // Then
                    assertSameResult(document, "with " + added.pointer());
                }
            }
        }
    }

    @Test
    void shouldRequireTheKeysThatTheReadersRequire() {
        for (Key key : SchemaSamples.keys()) {
            // When
            JsonNode document = key.removed();

            // Then
            assertSameResult(document, "without " + key.pointer());
        }
    }

    @Test
    void shouldRejectAMisspelledKey() {
        for (Key key : SchemaSamples.firstKeys()) {
            // When
            JsonNode document = key.sibling(key.name() + "x").with(key.value());

            // Then
            assertThat(ClusterSchema.errors(document)).as(key.path()).isNotEmpty();
        }
    }

    @Test
    void shouldRejectAValueOfTheWrongType() {
        // Given
        JsonNode values = ClusterSchema.parse("[null, [[]], {x: [[]]}]");

        for (Key key : SchemaSamples.distinctKeys()) {
            for (JsonNode value : values) {
                // When
                JsonNode document = key.with(value);

                // Then
                assertThat(ClusterSchema.errors(document))
                        .as("%s: %s", key.path(), value)
                        .isNotEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failover: { silence: 3 }",
                "failover: { silence: soon }",
                "failover: { maxLagBytes: 1 megabyte }",
                "failover: { mode: auto }",
                "failover: { vantages: a b c }",
                "failover: { vantages: [] }",
                "durability: { synchronousStandbys: one }",
                "durability: { synchronousStandbys: 1.5 }",
                "backup: { engine: wal-g, repository: relative }",
                "backup: { engine: wal-g, repository: /r, keep: 0 }",
                "restart: { command: \"ssh {host}\" }"
            })
    void shouldRejectATypicalMistake(String line) {
        // Given
        String yaml = MinimalFile.with(line);

        // When, Then
        assertThat(problems(yaml)).isNotEmpty();
        assertThat(ClusterSchema.errors(ClusterSchema.parse(yaml))).isNotEmpty();
    }

    @Test
    void shouldListTheValuesThatTheReadersList() {
        for (Key key : SchemaSamples.distinctKeys()) {
            // Given
            List<String> listed = new ArrayList<>();
            keyword(key, "enum").forEach(values -> values.forEach(v -> listed.add(v.asText())));

            // When
            List<String> accepted = new ArrayList<>();
            for (InvalidSpec.Problem problem :
                    problems(key.with(TextNode.valueOf("zzzz")).toString())) {
                Matcher choices = CHOICES.matcher(problem.reason());
                if (choices.find()) {
                    accepted.addAll(List.of(choices.group(1).split(" or ")));
                }
            }

            // Then
            assertThat(listed).as(key.path()).containsExactlyInAnyOrderElementsOf(accepted);
        }
    }

    @Test
    void shouldHaveTheReadersRangesOfIntegers() {
        for (Key key : SchemaSamples.distinctKeys()) {
            if (key.value().isInt() && !key.section().endsWith("/options")) {
                // When
                List<InvalidSpec.Problem> problems =
                        problems(key.with(ClusterSchema.parse("-1")).toString());

                // Then
                assertThat(problems.getFirst().reason())
                        .as(key.path())
                        .endsWith(
                                "from %s to %s"
                                        .formatted(
                                                keyword(key, "minimum").getFirst(),
                                                keyword(key, "maximum").getFirst()));
            }
        }
    }

    @Test
    void shouldDescribeEveryKey() {
        for (Key key : SchemaSamples.distinctKeys()) {
            // When
            List<JsonNode> descriptions = keyword(key, "description");

            // Then
            assertThat(descriptions).as(key.path()).hasSize(1);
        }
    }

    @Test
    void shouldHaveTheReadersDefaults() {
        for (Key key : SchemaSamples.distinctKeys()) {
            for (JsonNode value : keyword(key, "default")) {
                // When
                String explicit = read(key.with(value).toString()).toString();
                String omitted = read(key.removed().toString()).toString();

                // Then: Java prints the default time zone as Z
                assertThat(explicit.replace("zone=UTC", "zone=Z"))
                        .as(key.path())
                        .isEqualTo(omitted);
            }
        }
    }

    @Test
    void shouldAcceptEveryUnusualValueThatApplyAccepts() {
        for (Key key : SchemaSamples.distinctKeys()) {
            Key alone = key.withoutOtherSections();
            for (JsonNode value : UNUSUAL_VALUES) {
                // Given
                JsonNode document = alone.with(value);

                // When
                List<String> errors = ClusterSchema.errors(document);

                // Then
                if (!errors.isEmpty()) {
                    assertThat(problems(document.toString()))
                            .as("%s: %s", value, errors)
                            .isNotEmpty();
                }
            }
        }
    }

    @Test
    void shouldAcceptTheFileOfOneSiteAsItIsStoredInEtcd() {
        // When
        String atSite = SiteText.forSite(ClusterFiles.twoSitesText(""), "b");

        // Then
        assertValid(atSite, "the file of one site");
    }

    @Test
    void shouldAcceptTheExamplesInTheManual() {
        // Given
        List<ManualPages.Block> blocks =
                ManualPages.blocks().stream()
                        .filter(block ->
                                block.page().startsWith("docs/") && block.language().equals("yaml"))
                        .toList();

        // When, Then
        assertThat(blocks).isNotEmpty();
        for (ManualPages.Block block : blocks) {
            if (block.text().contains("apiVersion:")) {
                assertValid(block.text(), block.where());
            } else {
                assertThat(ClusterSchema.errors(withFragment(block.text())))
                        .as(block.where())
                        .allMatch(error -> error.contains("required property"));
            }
        }
    }

    @Test
    void shouldAcceptTheKubernetesTemplates() throws IOException {
        // Given
        List<Path> templates =
                files(ClusterSchema.ROOT.resolve("k8s")).stream()
                        .filter(file -> file.endsWith("cluster.yaml"))
                        .toList();

        assertThat(templates).isNotEmpty();
        for (Path template : templates) {
            // When
            String yaml =
                    Files.readString(template)
                            .replaceAll(
                                    "(?m)^(.*)\\$\\{postgres}(.*)\\$\\{postgres}(.*)$",
                                    "$1a$2a$3\n$1b$2b$3")
                            .replaceAll("\\$\\{\\w+}", "a");

            // Then
            assertValid(yaml, template.toString());
        }
    }

    @Test
    void shouldAcceptTheValidFixturesOfAllModules() throws IOException {
        // Given: the documents in text blocks, without the lines that are only a placeholder
        List<String> fixtures = new ArrayList<>();
        for (Path source : files(ClusterSchema.ROOT)) {
            if (source.toString().endsWith(".java")) {
                TEXT_BLOCK
                        .matcher(Files.readString(source))
                        .results()
                        .map(block ->
                                block.group(1).stripIndent().replaceAll("(?m)^ *%s\\\\?\\n", ""))
                        .map(text -> text.replace("%s", "a").replace("%d", "1"))
                        .forEach(fixtures::add);
            }
        }

        // When
        fixtures.removeIf(yaml -> !problems(yaml).isEmpty());

        // Then
        assertThat(fixtures).hasSizeGreaterThan(10);
        fixtures.forEach(yaml -> assertValid(yaml, yaml));
    }

    /** Returns an incomplete document with a fragment: sections of the spec, or a list of pools. */
    private static JsonNode withFragment(String fragment) {
        JsonNode part = ClusterSchema.parse(fragment);
        ObjectNode spec =
                part.isArray()
                        ? ((ObjectNode) ClusterSchema.parse("{}")).set("pools", part)
                        : (ObjectNode) part;
        spec.put("engine", spec.has("patroni") ? "patroni" : "streaming");
        return SchemaSamples.document("Cluster", spec.toString());
    }

    /** Returns the files in a directory tree, except for build output and hidden directories. */
    private static List<Path> files(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                if (!Files.isDirectory(entry)) {
                    files.add(entry);
                } else if (!entry.getFileName().toString().matches("target|\\..*")) {
                    files.addAll(files(entry));
                }
            }
        }
        return files;
    }

    /** Returns the values of a schema keyword in the subschemas that apply to a key. */
    private static List<JsonNode> keyword(Key key, String keyword) {
        return SCHEMA_KEYS.getOrDefault(key.path(), List.of()).stream()
                .filter(schema -> schema.has(keyword))
                .map(schema -> schema.get(keyword))
                .toList();
    }

    private static void assertValid(String yaml, String source) {
        assertThat(problems(yaml)).as(source).isEmpty();
        assertThat(ClusterSchema.errors(ClusterSchema.parse(yaml))).as(source).isEmpty();
    }

    private static void assertSameResult(JsonNode document, String change) {
        // A schema cannot check that via names a declared pool.
        List<InvalidSpec.Problem> problems =
                problems(document.toString()).stream()
                        .filter(problem -> !problem.reason().startsWith("there is no pool"))
                        .toList();
        List<String> errors = ClusterSchema.errors(document);
        assertThat(errors.isEmpty())
                .as("%s: the reader reports %s, and the schema %s", change, problems, errors)
                .isEqualTo(problems.isEmpty());
    }

    private static List<InvalidSpec.Problem> problems(String yaml) {
        try {
            read(yaml);
            return List.of();
        } catch (InvalidSpec e) {
            return e.problems();
        }
    }

    /** Reads a document as {@code pgbaton apply} does, with corrections. */
    private static Object read(String yaml) {
        return yaml.contains("Receiver")
                ? NormalizedFile.read(yaml, text -> ReceiverSpecReader.read(text, "test")).spec()
                : NormalizedFile.read(yaml, text -> ClusterSpecReader.read(text, "test")).spec();
    }
}

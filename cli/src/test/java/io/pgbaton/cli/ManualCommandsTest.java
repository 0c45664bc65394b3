package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.pgbaton.cluster.manual.ManualPages;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operations.apply.ReceiverFile;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;

/** Tests that the commands and cluster files shown in the manual are valid. */
class ManualCommandsTest {

    /** Matches a shell command in the manual that appends a line to a cluster file. */
    private static final Pattern ADDED = Pattern.compile("echo '(  [^']+)' >>cluster.yaml");

    private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());

    static Stream<ManualPages.Command> commands() {
        Set<String> known =
                Main.commandLine(new CommandConsole(), NOWHERE, NOWHERE).getSubcommands().keySet();
        return ManualPages.commands().stream()
                .filter(c -> !c.script() || known.contains(c.words().getFirst()));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldNameOnlyExistingCommandsAndOptions(ManualPages.Command command) {
        // Given
        String[] words = command.words().toArray(String[]::new);
        CommandLine line = Main.commandLine(new CommandConsole(), NOWHERE, NOWHERE, words);

        // When
        String wrong = "";
        try {
            line.parseArgs(words);
        } catch (CommandLine.MissingParameterException e) {
            wrong = command.whole() ? e.getMessage() : "";
        } catch (CommandLine.ParameterException e) {
            wrong = e.getMessage();
        }

        // Then
        assertThat(wrong).as(command.toString()).isEmpty();
    }

    record Page(String name, List<String> files) {

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * Returns the YAML files of each page. Each fragment is merged into the preceding complete
     * file.
     */
    static Stream<Page> pages() {
        Map<String, List<String>> files = new HashMap<>();
        Map<String, Object> example = new HashMap<>();
        for (ManualPages.Block block : ManualPages.blocks()) {
            if (block.page().equals("docs/reference/cluster-file.md")
                    && block.language().equals("yaml")) {
                example.putAll(new Yaml().load(block.text()));
            }
        }
        assertThat(example).isNotEmpty();
        for (ManualPages.Block block : ManualPages.blocks()) {
            List<String> ofPage = files.computeIfAbsent(block.page(), p -> new ArrayList<>());
            if (block.page().startsWith("docs/") && block.language().equals("yaml")) {
                ofPage.add(block.text());
            }
            Matcher added = ADDED.matcher(block.text());
            while (added.find()) {
                ofPage.add(added.group(1));
            }
        }
        return files.entrySet().stream()
                .filter(page -> !page.getValue().isEmpty())
                .map(page -> new Page(page.getKey(), whole(example, page.getValue())));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldShowFilesThatAreAccepted(Page page) {
        for (String file : page.files()) {
            assertThatCode(
                            () -> {
                                if (file.contains("kind: Receiver")) {
                                    ReceiverFile.read(file, page.name());
                                } else {
                                    ClusterFile.read(file, page.name());
                                }
                            })
                    .as(file)
                    .doesNotThrowAnyException();
        }
    }

    private static List<String> whole(Map<String, Object> example, List<String> shown) {
        List<String> files = new ArrayList<>();
        Map<String, Object> file = new Yaml().load(new Yaml().dump(example));
        for (String text : shown) {
            if (text.startsWith("apiVersion:")) {
                files.add(text);
                if (text.contains("kind: Cluster")) {
                    file = new Yaml().load(text);
                }
            } else {
                add(section(file, "spec"), new Yaml().load(text));
                files.add(new Yaml().dump(file));
            }
        }
        return files;
    }

    /**
     * Merges a fragment into the spec: a list adds pools, and any other value replaces the key of
     * the same name.
     */
    private static void add(Map<String, Object> spec, Object part) {
        if (part instanceof List<?> pools) {
            List<Object> all = new ArrayList<>((List<?>) spec.get("pools"));
            all.addAll(pools);
            spec.put("pools", all);
        } else {
            ((Map<?, ?>) part)
                    .forEach((key, value) -> {
                        if (value instanceof Map<?, ?> keys && spec.get(key) instanceof Map<?, ?>) {
                            keys.forEach(
                                    (k, v) -> section(spec, key.toString()).put(k.toString(), v));
                        } else {
                            spec.put(key.toString(), value);
                        }
                    });
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> section(Map<String, Object> of, String name) {
        return (Map<String, Object>) Objects.requireNonNull(of.get(name), name);
    }
}

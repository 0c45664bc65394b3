package io.pgbaton.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.manual.ManualPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Tests that the {@code ./pgbaton} commands and options shown in the documentation exist. */
class ManualLabTest {

    static Stream<ManualPages.Command> commands() {
        return ManualPages.commands().stream()
                .filter(command -> command.script() && command.words().getFirst().matches("\\w+"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldNameCommandsOfTheEntryScript(ManualPages.Command command) throws IOException {
        // Given
        String script = Files.readString(Path.of("../pgbaton"));

        // Then: the script's help lists the command
        Pattern reported =
                Pattern.compile("(?m)^  (\\S.* \\| )?" + command.words().getFirst() + " ");
        assertThat(reported.matcher(script).find()).as(command.toString()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldNameOptionsThatTheLabHas(ManualPages.Command command) {
        // Given
        Map<String, Object> all =
                Map.of(
                        "demo", new DemoCommand(),
                        "lab", new LabCommand(),
                        "bench", new BenchCommand(),
                        "chaos", new ChaosCommand());
        Object named = all.get(command.words().getFirst());

        // Then: nothing is thrown. The entry script handles --no-netns, and runs the Kubernetes
        // demo itself.
        if (named != null && !command.words().equals(List.of("demo", "--kubernetes"))) {
            new CommandLine(named)
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .parseArgs(
                            command.words().stream()
                                    .skip(1)
                                    .filter(word -> !word.equals("--no-netns"))
                                    .toArray(String[]::new));
        }
    }
}

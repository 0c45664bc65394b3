package io.pgbaton.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code pgbaton completion}. */
class CompletionTest {

    /** Loads the script in $1, and prints the completions of the command line in $2. */
    private static final String COMPLETE =
            """
            . "$1"
            COMP_LINE=$2 COMP_WORDS=($2) COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            _complete_pgbaton
            echo "${COMPREPLY[@]}"
            """;

    private final CommandConsole console = new CommandConsole();

    @ParameterizedTest
    @CsvSource({
        "pgbaton sw, switchover",
        "pgbaton site t, take",
        "pgbaton -c orders major-upgrade switchover --ag, --agree",
        "pgbaton status --etcd-u, --etcd-user",
        "pgbaton events --topic rec, recovery",
    })
    void shouldCompleteInBash(String line, String completion, @TempDir Path directory)
            throws IOException, InterruptedException {
        // Given
        assertThat(console.run("completion", "bash")).isZero();
        Path script = Files.writeString(directory.resolve("pgbaton"), console.out());

        // When
        Process bash =
                new ProcessBuilder("bash", "-c", COMPLETE, "bash", script.toString(), line)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();

        // Then
        assertThat(new String(bash.getInputStream().readAllBytes(), UTF_8).strip())
                .isEqualTo(completion);
        assertThat(bash.waitFor()).isZero();
    }

    @Test
    void shouldNotChangeTheSettingsOfZsh() {
        // When
        int status = console.run("completion", "zsh");

        // Then
        assertThat(status).isZero();
        assertThat(console.out())
                .startsWith("#compdef pgbaton\n")
                .contains("bashcompinit")
                .doesNotContain("setopt ", "alias compopt");
    }
}

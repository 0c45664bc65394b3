package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressTest {

    private final CommandConsole console = new CommandConsole();
    private final StringWriter out = new StringWriter();
    private final Progress progress =
            new Progress(
                    new Pgbaton(
                            console, new PrintWriter(out), new PrintWriter(new StringWriter())));

    @Test
    void shouldDrawABarBelowTheSteps() {
        // Given
        console.terminal = true;

        // When
        copy();

        // Then
        assertThat(screen())
                .isEqualTo(
                        """
                          pg3-18 copies pg3
                          pg3-18 is upgraded
                        """);
        assertThat(out.toString())
                .contains(
                        "\r  [..........", "\r  [#################.......................]  43 %");
    }

    @Test
    void shouldOnlyPrintLinesOutsideATerminal() {
        // When
        copy();

        // Then
        assertThat(out.toString()).isEqualTo("  pg3-18 copies pg3\n  pg3-18 is upgraded\n");
    }

    private void copy() {
        progress.printStep("pg3-18 copies pg3");
        progress.updatePercent(() -> Optional.of(0));
        progress.printStep("pg3-18 copies pg3");
        progress.updatePercent(() -> Optional.of(43));
        progress.printStep("pg3-18 is upgraded");
        progress.updatePercent(Optional::empty);
    }

    /** Returns what a terminal would display after processing the carriage returns. */
    private String screen() {
        StringBuilder screen = new StringBuilder();
        for (String line : out.toString().split("\n", -1)) {
            StringBuilder shown = new StringBuilder();
            for (String part : line.split("\r", -1)) {
                shown.replace(0, Math.min(part.length(), shown.length()), part);
            }
            screen.append(shown.toString().stripTrailing()).append('\n');
        }
        return screen.toString().stripTrailing() + "\n";
    }
}

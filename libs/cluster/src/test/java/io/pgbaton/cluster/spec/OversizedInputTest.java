package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests files that are within the size limit, but whose structure could make a parser run for
 * minutes or hours. Each is rejected in about a second. The limit counts CPU time, because unit
 * tests can get almost none while a lab runs.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OversizedInputTest {

    private static final String GOOD = ClusterFiles.text(3, "pg%d", "10.0.0.%d", "");

    static Stream<Arguments> files() {
        return Stream.of(
                argumentSet(
                        "nested lists",
                        "[".repeat(200_000) + "]".repeat(200_000),
                        "Depth exceeded"),
                argumentSet(
                        "nested mappings",
                        GOOD + "---\n" + "{a: ".repeat(100_000),
                        "is not valid YAML"),
                argumentSet("many documents", "---\na: 1\n".repeat(50_000), "too many documents"),
                argumentSet(
                        "a host of colons",
                        GOOD.replace("10.0.0.1", '"' + ":".repeat(400_000) + "x\""),
                        "is not valid; use"),
                argumentSet(
                        "a long tag",
                        GOOD.replace("10.0.0.1", "!" + "a".repeat(400_000) + " b"),
                        "has the YAML type"),
                argumentSet(
                        "aliases of a long value",
                        GOOD
                                + "  restart: { command: [&a "
                                + "a".repeat(200_000)
                                + ", *a".repeat(60_000)
                                + "] }\n",
                        "aliases expand"),
                argumentSet(
                        "many values to correct",
                        "# \uD83D\uDC18\n"
                                + GOOD.replace(
                                        "  nodes:\n",
                                        "  nodes:\n" + "    - {port: '1'}\n".repeat(25_000)),
                        "more problems"));
    }

    @ParameterizedTest
    @MethodSource("files")
    void shouldRefuse(String yaml, String reason) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();

        assertThatThrownBy(() -> readAsApplyDoes(yaml))
                .isInstanceOf(InvalidSpec.class)
                .hasMessageContaining(reason);
        assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - before))
                .isLessThan(Duration.ofSeconds(30));
    }

    private static void readAsApplyDoes(String yaml) {
        for (String document : Documents.of(yaml)) {
            if (DocumentKind.of(document) == DocumentKind.CLUSTER) {
                NormalizedFile.read(document, text -> ClusterSpecReader.read(text, "the test"));
            }
        }
    }
}

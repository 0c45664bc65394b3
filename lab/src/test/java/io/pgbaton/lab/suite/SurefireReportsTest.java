package io.pgbaton.lab.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.suite.Outcome.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SurefireReportsTest {

    private @TempDir Path checkout;

    @Test
    void shouldReadTheResultOfEachTest() throws IOException {
        // When
        Outcome outcome =
                read(
                        """
                        <testsuite name="io.pgbaton.SomeTest">
                          <testcase classname="io.pgbaton.SomeTest" name="passes"/>
                          <testcase classname="io.pgbaton.SomeTest" name="fails(int)[1]"><failure>wrong</failure></testcase>
                          <testcase classname="io.pgbaton.SomeTest" name="optional">
                            <skipped>org.opentest4j.TestAbortedException: not installed</skipped>
                          </testcase>
                        </testsuite>
                        """);

        // Then
        assertThat(outcome.passed()).isEqualTo(1);
        assertThat(outcome.failed()).containsExactly(new Problem("SomeTest#fails", "wrong"));
        assertThat(outcome.skipped())
                .containsExactly(new Problem("SomeTest#optional", "not installed"));
    }

    @Test
    void shouldReportAClassThatRanNoTestAsSkipped() throws IOException {
        // When
        Outcome outcome = read("<testsuite name='io.pgbaton.SomeTest' tests='0' skipped='0'/>");

        // Then
        assertThat(outcome.skipped()).extracting(Problem::test).containsExactly("SomeTest");
    }

    @Test
    void shouldFailIfAReportIsTruncated() throws IOException {
        assertThat(read("<testsuite name='io.pgbaton.SomeTest'><testc").failed()).hasSize(1);
    }

    private Outcome read(String report) throws IOException {
        Files.writeString(checkout.resolve(".gitignore"), "target/\n");
        Files.writeString(checkout.resolve("pom.xml"), "");
        Path reports = Files.createDirectories(checkout.resolve("target/surefire-reports"));
        Files.writeString(reports.resolve("TEST-io.pgbaton.SomeTest.xml"), report);
        return new SurefireReports(checkout).read();
    }
}

package io.pgbaton.lab;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.theClass;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the condition of {@link ArchitectureTest} finds each way of doing I/O. */
class NoInputOutputTest {

    private static final JavaClasses SAMPLES =
            new ClassFileImporter().importClasses(NoInputOutputTest.class.getDeclaredClasses());

    @ParameterizedTest
    @CsvSource({
        "ReadsAFile, Files.exists",
        "ResolvesAName, InetAddress.getByName",
        "Prints, System.out",
        "ReadsTheClock, Instant.now",
        "CallsAnotherClass, Files.exists",
        "CallsAnInterface, Files.exists",
        "ReadsAConstant, System.getenv"
    })
    void shouldNameTheCall(String sample, String call) {
        assertThat(violations(sample)).anyMatch(violation -> violation.contains(call));
    }

    @Test
    void shouldAcceptACallThatComputesInAClassThatAlsoDoesIo() {
        assertThat(violations("Computes")).isEmpty();
    }

    private static List<String> violations(String sample) {
        return theClass(NoInputOutputTest.class.getName() + "$" + sample)
                .should(new NoInputOutput())
                .evaluate(SAMPLES)
                .getFailureReport()
                .getDetails();
    }

    interface Source {
        boolean has(Path file);
    }

    static final class ReadsAFile implements Source {
        @Override
        public boolean has(Path file) {
            return Files.exists(file);
        }

        static String suffix(String name) {
            return name.substring(name.indexOf('.'));
        }
    }

    static final class ResolvesAName {
        Object run() throws IOException {
            return InetAddress.getByName("localhost");
        }
    }

    static final class Prints {
        Runnable run() {
            return () -> System.out.println();
        }
    }

    static final class ReadsTheClock {
        Instant run() {
            return Instant.now();
        }
    }

    static final class CallsAnotherClass {
        Predicate<Path> run(ReadsAFile other) {
            return other::has;
        }
    }

    static final class CallsAnInterface {
        boolean run(Source source, Path file) {
            return source.has(file);
        }
    }

    static final class Constants {
        static final boolean SET = System.getenv("CI") != null;

        private Constants() {}
    }

    static final class ReadsAConstant {
        boolean run() {
            return Constants.SET;
        }
    }

    static final class Computes {
        List<String> run(List<String> names) {
            return names.stream().map(ReadsAFile::suffix).toList();
        }
    }
}

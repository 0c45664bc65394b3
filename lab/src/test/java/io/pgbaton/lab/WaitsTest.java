package io.pgbaton.lab;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the waits in the tests of all modules. */
@Tag("slow")
class WaitsTest {

    @Test
    void shouldNotIgnoreEveryException() {
        noClasses()
                .should()
                .callMethod(ConditionFactory.class, "ignoreExceptions")
                .orShould()
                .callMethod(Awaitility.class, "ignoreExceptionsByDefault")
                .because(
                        "a bug would then appear as a timeout; name the exception that is expected")
                .check(
                        new ClassFileImporter()
                                .importLocations(ArchitectureTest.compiled("test-classes")));
    }
}

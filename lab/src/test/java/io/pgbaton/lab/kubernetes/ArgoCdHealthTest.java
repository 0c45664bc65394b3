package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.BaseLib;

/**
 * Runs the health check in k8s/argocd-health.yaml. Only Lua's base library is loaded, because
 * ArgoCD disables most of the others by default.
 */
class ArgoCdHealthTest {

    private static final List<String> CONDITIONS =
            List.of("Accepted", "Configured", "Progressing", "Healthy");

    private record Health(String status, String message) {}

    /** The first column has the statuses of {@link #CONDITIONS}; "-" omits a condition. */
    @ParameterizedTest
    @CsvSource({
        "True True False True, Healthy, about Ready",
        "False True False True, Degraded, about Accepted",
        "False False True False, Degraded, about Accepted",
        "Unknown True False True, Progressing, about Accepted",
        "True True True True, Progressing, about Progressing",
        "True Unknown True False, Progressing, about Progressing",
        "True True Unknown True, Progressing, about Progressing",
        "True True False False, Degraded, about Healthy",
        "True True False Unknown, Degraded, about Healthy",
        "True False False True, Degraded, about Configured",
        "True False True Unknown, Degraded, about Configured",
        "Unknown False True False, Degraded, about Configured",
        "True Unknown False True, Progressing, about Configured",
        "True Unknown False False, Degraded, about Healthy",
        "True - False True, Progressing, not reported the condition Configured",
        "True True False -, Degraded, not reported the condition Healthy",
    })
    void shouldDeriveTheHealthFromTheConditions(String statuses, String expected, String message)
            throws IOException {
        // Given
        String status = status(2, statuses);

        // When
        Health health = check(status);

        // Then
        assertThat(health.status()).isEqualTo(expected);
        assertThat(health.message()).contains(message);
    }

    static Stream<String> missingOrStale() {
        return Stream.of(
                "nil",
                "{}",
                "{observedGeneration = 2}",
                status(1, "True True False True"),
                status(1, "False False False False"));
    }

    @ParameterizedTest
    @MethodSource("missingOrStale")
    void shouldBeProgressingUntilTheOperatorReportsThisGeneration(String status)
            throws IOException {
        // Given a missing or stale status

        // When
        Health health = check(status);

        // Then
        assertThat(health.status()).isEqualTo("Progressing");
        assertThat(health.message()).startsWith("The operator has not");
    }

    private static String status(int generation, String statuses) {
        StringJoiner conditions = new StringJoiner(", ").add(condition("Ready", "True"));
        String[] values = statuses.split(" ", -1);
        for (int i = 0; i < values.length; i++) {
            if (!values[i].equals("-")) {
                conditions.add(condition(CONDITIONS.get(i), values[i]));
            }
        }
        return "{observedGeneration = %d, conditions = {%s}}".formatted(generation, conditions);
    }

    private static String condition(String type, String status) {
        return "{type = '%s', status = '%s', message = 'about %s'}".formatted(type, status, type);
    }

    /** Checks a resource of generation 2, whose status is given as a Lua expression. */
    private static Health check(String status) throws IOException {
        String script =
                new YAMLMapper()
                        .readTree(Path.of("../k8s/argocd-health.yaml").toFile())
                        .required("data")
                        .required("resource.customizations.health.pgbaton.io_BatonCluster")
                        .asText();
        Globals lua = new Globals();
        lua.load(new BaseLib());
        LuaC.install(lua);
        lua.load("obj = {metadata = {generation = 2}, status = " + status + "}").call();
        LuaValue result = lua.load(script, "argocd-health.yaml").call();
        return new Health(
                result.get("status").checkjstring(), result.get("message").checkjstring());
    }
}

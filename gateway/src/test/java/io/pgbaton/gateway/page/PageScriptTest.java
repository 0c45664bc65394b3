package io.pgbaton.gateway.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.javascript.jscomp.CheckLevel;
import com.google.javascript.jscomp.CommandLineRunner;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.DiagnosticGroups;
import com.google.javascript.jscomp.JSError;
import com.google.javascript.jscomp.Result;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.jscomp.WarningLevel;
import com.google.javascript.jscomp.deps.ModuleLoader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the web page's JavaScript modules with a compiler, for type errors, unknown names, missing
 * returns and unused variables.
 */
@Tag("slow")
class PageScriptTest {

    private static final Path MODULES = Path.of("src/main/resources/META-INF/resources");

    @Test
    void shouldHaveNoMistakeThatACompilerFinds() throws IOException {
        // Given
        List<SourceFile> modules = new ArrayList<>();
        try (Stream<Path> files = Files.list(MODULES)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".js")).sorted().toList()) {
                modules.add(SourceFile.fromCode(name(file), Files.readString(file)));
            }
        }

        // When
        List<String> mistakes = check(modules);

        // Then
        assertThat(modules).hasSizeGreaterThan(3);
        assertThat(mistakes).isEmpty();
    }

    @Test
    void shouldFindAMistake() throws IOException {
        // Given
        SourceFile wrong =
                SourceFile.fromCode(
                        "wrong.js",
                        """
                        /** @param {!Page} page
                         *  @return {string} */
                        export function title(page) { return page.clusers.length; }
                        """);

        // When
        List<String> mistakes = check(List.of(wrong));

        // Then
        assertThat(mistakes).anyMatch(mistake -> mistake.contains("clusers"));
    }

    private static List<String> check(List<SourceFile> modules) throws IOException {
        CompilerOptions options = new CompilerOptions();
        options.setLanguageIn(CompilerOptions.LanguageMode.ECMASCRIPT_NEXT);
        options.setLanguageOut(CompilerOptions.LanguageMode.NO_TRANSPILE);
        options.setModuleResolutionMode(ModuleLoader.ResolutionMode.BROWSER);
        options.setChecksOnly(true);
        WarningLevel.VERBOSE.setOptionsForWarningLevel(options);
        options.setWarningLevel(DiagnosticGroups.UNUSED_LOCAL_VARIABLE, CheckLevel.WARNING);
        List<SourceFile> known =
                new ArrayList<>(CommandLineRunner.getBuiltinExterns(options.getEnvironment()));
        Path types = Path.of("src/test/resources/page-types.js");
        known.add(SourceFile.fromCode(name(types), Files.readString(types)));
        Compiler compiler =
                new Compiler(
                        new PrintStream(
                                OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        Result result = compiler.compile(known, modules, options);
        return Stream.concat(result.errors.stream(), result.warnings.stream())
                .map(JSError::toString)
                .toList();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}

package io.pgbaton.lab.suite;

import static io.pgbaton.lab.suite.Environment.ALONE;
import static io.pgbaton.lab.suite.Environment.CHECKS;
import static io.pgbaton.lab.suite.Environment.HOSTS;
import static io.pgbaton.lab.suite.Environment.KUSTOMIZE;
import static io.pgbaton.lab.suite.Environment.LINTERS;
import static io.pgbaton.lab.suite.Environment.RELEASE;
import static io.pgbaton.lab.suite.Unit.Tier.CORE;
import static io.pgbaton.lab.suite.Unit.Tier.LONG;
import static io.pgbaton.lab.suite.Unit.Tier.STANDARD;

import io.pgbaton.lab.suite.Unit.Action;
import io.pgbaton.lab.suite.Unit.MavenTests;
import io.pgbaton.lab.suite.Unit.Script;
import io.pgbaton.lab.suite.Unit.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The units that are functions of {@code lab/scripts/test-units.sh}. */
final class ScriptUnits {

    /** The units of {@code ./pgbaton test} without privileges. */
    static final Set<String> UNPRIVILEGED = Set.of("format", "shellcheck", "unit-tests", "demo");

    private static final Set<String> READ_THE_MANUAL =
            Set.of("unit-tests", "slow-unit-tests", "release", "quick-start", "import");

    private static final Pattern HOSTS_CASE = Pattern.compile("(?m)^case_([a-z-]+)\\(\\)");

    /** The subjects of those cases on booted hosts that do not belong to {@code playbook}. */
    private static final Map<String, String> HOSTS_SUBJECTS =
            Map.ofEntries(
                    Map.entry("site", "packaging"),
                    Map.entry("patroni", "patroni"),
                    Map.entry("watchdog", "pgpool"),
                    Map.entry("volumes", "rejoin"),
                    Map.entry("recovery", "playbook-recovery"),
                    Map.entry("survivor", "playbook-recovery"),
                    Map.entry("year", "year"),
                    Map.entry("year-site", "year-site"),
                    Map.entry("year-patroni", "year-patroni"),
                    Map.entry("sites", "playbook-sites"),
                    Map.entry("sites-upkeep", "playbook-sites"));

    private ScriptUnits() {}

    static List<Unit> all(Path checkout) {
        List<Unit> units =
                new ArrayList<>(
                        List.of(
                                script("format", CORE, LINTERS),
                                script("shellcheck", CORE, LINTERS),
                                script("pyflakes", CORE, LINTERS),
                                script("ansible-lint", CORE, LINTERS),
                                script("c-lint", STANDARD, LINTERS),
                                shortUnit("unit-tests", CORE, CHECKS, new MavenTests("unit-tests")),
                                shortUnit(
                                        "slow-unit-tests",
                                        STANDARD,
                                        CHECKS,
                                        new MavenTests("slow-unit-tests")),
                                script("demo", STANDARD, ALONE),
                                script("entry-script", STANDARD, ALONE),
                                script("older-jdk", STANDARD, ALONE),
                                longScript("release", "packaging", RELEASE),
                                longScript("quick-start", "lab", ALONE),
                                longScript("unprivileged-demo", "lab", ALONE),
                                longScript("unprivileged-suite", "lab", ALONE),
                                longScript("mutation", "mutation", ALONE),
                                longScript("import", "operator-data", ALONE),
                                longScript("rolling-upgrade", "rolling-upgrade", ALONE),
                                longUnit("model", "model", CHECKS, new MavenTests("model")),
                                longUnit(
                                        "KubernetesPodsTest",
                                        "kustomize",
                                        KUSTOMIZE,
                                        new MavenTests("kubernetes-pods"))));
        Stream.of(
                        "hosts-test.sh",
                        "hosts-test-sites.sh",
                        "hosts-test-volumes.sh",
                        "hosts-test-watchdog.sh",
                        "hosts-test-year.sh")
                .map(name -> TextFiles.read(checkout.resolve("lab/scripts").resolve(name)))
                .flatMap(script -> HOSTS_CASE.matcher(script).results())
                .forEach(found -> units.add(hosts(found.group(1))));
        return units;
    }

    private static Unit hosts(String name) {
        String subject = HOSTS_SUBJECTS.getOrDefault(name, "playbook");
        return longUnit("hosts-" + name, subject, HOSTS, new Script(List.of("hosts", name)));
    }

    private static Unit script(String name, Tier tier, Environment environment) {
        return shortUnit(name, tier, environment, new Script(List.of(name)));
    }

    private static Unit longScript(String name, String subject, Environment environment) {
        return longUnit(name, subject, environment, new Script(List.of(name)));
    }

    private static Unit shortUnit(String name, Tier tier, Environment environment, Action action) {
        return new Unit(
                name, tier, Optional.empty(), environment, action, READ_THE_MANUAL.contains(name));
    }

    private static Unit longUnit(
            String name, String subject, Environment environment, Action action) {
        return new Unit(
                name,
                LONG,
                Optional.of(subject),
                environment,
                action,
                READ_THE_MANUAL.contains(name));
    }
}

package io.pgbaton.lab.suite;

import static io.pgbaton.lab.suite.Environment.ALONE;
import static io.pgbaton.lab.suite.Environment.CHECKS;
import static io.pgbaton.lab.suite.Environment.HOSTS;
import static io.pgbaton.lab.suite.Environment.KUSTOMIZE;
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
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The units that are functions of {@code lab/scripts/test-units.sh}. */
final class ScriptUnits {

    /** The units of {@code ./pgbaton test} without privileges. */
    static final Set<String> UNPRIVILEGED = Set.of("format", "shellcheck", "unit-tests", "demo");

    private static final Set<String> READ_THE_MANUAL =
            Set.of("unit-tests", "release", "quick-start", "import");

    private static final Pattern HOSTS_CASE = Pattern.compile("(?m)^case_([a-z-]+)\\(\\)");

    private ScriptUnits() {}

    static List<Unit> all(Path checkout) {
        List<Unit> units =
                new ArrayList<>(
                        List.of(
                                script("shellcheck", CORE, CHECKS),
                                script("pyflakes", CORE, CHECKS),
                                script("format", CORE, CHECKS),
                                script("ansible-lint", CORE, CHECKS),
                                unit("unit-tests", CORE, CHECKS, new MavenTests("unit-tests")),
                                script("release", STANDARD, RELEASE),
                                script("demo", STANDARD, ALONE),
                                script("entry-script", STANDARD, ALONE),
                                script("older-jdk", STANDARD, ALONE),
                                script("unprivileged-demo", STANDARD, ALONE),
                                script("quick-start", STANDARD, ALONE),
                                unit("model", LONG, CHECKS, new MavenTests("model"), "model"),
                                unit("mutation", LONG, ALONE, call("mutation"), "mutation"),
                                unit(
                                        "unprivileged-suite",
                                        LONG,
                                        ALONE,
                                        call("unprivileged-suite"),
                                        "unprivileged"),
                                unit("import", LONG, ALONE, call("import"), "operator"),
                                rollingUpgrade("0.1.0", "89ba683"),
                                rollingUpgrade("0.5.0", "0291604c"),
                                rollingUpgrade("0.6.0", "36ed71d4"),
                                unit(
                                        "KubernetesPodsTest",
                                        LONG,
                                        KUSTOMIZE,
                                        new MavenTests("kubernetes-pods"),
                                        "kubernetes")));
        Stream.of("hosts-test.sh", "hosts-test-sites.sh", "hosts-test-watchdog.sh")
                .map(name -> TextFiles.read(checkout.resolve("lab/scripts").resolve(name)))
                .flatMap(script -> HOSTS_CASE.matcher(script).results())
                .forEach(found -> units.add(hosts(found.group(1))));
        return units;
    }

    private static Unit rollingUpgrade(String version, String commit) {
        Action action = call("rolling-upgrade", commit);
        return unit("rolling-upgrade-" + version, LONG, ALONE, action, "rolling-upgrade");
    }

    private static Unit hosts(String name) {
        return name.equals("site")
                ? unit("hosts-site", STANDARD, HOSTS, call("hosts", name))
                : unit("hosts-" + name, LONG, HOSTS, call("hosts", name), "hosts");
    }

    private static Unit script(String name, Tier tier, Environment environment) {
        return unit(name, tier, environment, call(name));
    }

    private static Action call(String... arguments) {
        return new Script(List.of(arguments));
    }

    private static Unit unit(
            String name, Tier tier, Environment environment, Action action, String... subjects) {
        return new Unit(
                name, tier, Set.of(subjects), environment, action, READ_THE_MANUAL.contains(name));
    }
}

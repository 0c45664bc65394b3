package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import io.pgbaton.lab.LabOrder;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.suite.Unit.JUnitClass;
import io.pgbaton.lab.suite.Unit.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Discovers the test classes of the module {@code lab} that Surefire does not run, and derives
 * their units from their tags. A class without tags belongs to {@code test standard}, so that none
 * can be forgotten.
 */
final class ClassUnits {

    /** Begins the tag of a long test, and is followed by its subject. */
    private static final String LONG_TAG = "long-";

    private static final Map<String, Environment> KUBERNETES_TAGS =
            Map.of(
                    "on-kustomize", Environment.KUSTOMIZE,
                    "on-chart", Environment.CHART,
                    "on-earlier-chart", Environment.CHART_UPGRADE);

    /** The versions on which a class with the tag {@code each-version} runs too. */
    private static final List<String> OTHER_VERSIONS = List.of("15", "16", "18", "19");

    private ClassUnits() {}

    /**
     * A test method.
     *
     * @param owner the class that it runs with: the outermost one, except on Kubernetes, where each
     *     nested class can run by itself
     */
    private record Method(Class<?> owner, Set<String> tags, Tier tier) {}

    static List<Unit> all(Path checkout) {
        Path classes = checkout.resolve("lab/target/test-classes");
        TestPlan plan =
                LauncherFactory.create()
                        .discover(
                                LauncherDiscoveryRequestBuilder.request()
                                        .selectors(selectClasspathRoots(Set.of(classes)))
                                        .build());
        return plan.getRoots().stream()
                .flatMap(engine -> plan.getDescendants(engine).stream())
                .flatMap(test -> method(plan, test))
                .filter(method -> !isUnitTest(method))
                .collect(groupingBy(Method::owner))
                .entrySet()
                .stream()
                .sorted(Map.Entry.comparingByKey(LabOrder.CLASSES))
                .flatMap(entry -> units(entry.getKey(), entry.getValue()).stream())
                .sorted(Comparator.comparing(ClassUnits::worker))
                .toList();
    }

    /** Returns a key that keeps together the units that can share a {@link WorkerProcess}. */
    private static String worker(Unit unit) {
        JUnitClass test = (JUnitClass) unit.action();
        return test.properties().size() + " " + test.properties() + " " + test.tier().ordinal();
    }

    private static Stream<Method> method(TestPlan plan, TestIdentifier test) {
        if (!(test.getSource().orElse(null) instanceof MethodSource)) {
            return Stream.empty();
        }
        Set<String> tags = test.getTags().stream().map(TestTag::getName).collect(toSet());
        List<Class<?>> enclosing =
                Stream.iterate(test, at -> at.getParentId().isPresent(), at -> parent(plan, at))
                        .flatMap(at -> at.getSource().stream())
                        .filter(ClassSource.class::isInstance)
                        .<Class<?>>map(source -> ((ClassSource) source).getJavaClass())
                        .toList();
        boolean innermost = environment(tags).onKubernetes();
        return Stream.of(
                new Method(
                        innermost ? enclosing.getFirst() : enclosing.getLast(),
                        tags,
                        tier(test.getTags())));
    }

    private static TestIdentifier parent(TestPlan plan, TestIdentifier test) {
        return plan.getParent(test).orElseThrow();
    }

    /** Mirrors Surefire's selection in {@code pom.xml}. */
    private static boolean isUnitTest(Method method) {
        return method.owner().getSimpleName().endsWith("Test")
                && !environment(method.tags()).onKubernetes();
    }

    private static Environment environment(Set<String> tags) {
        return KUBERNETES_TAGS.entrySet().stream()
                .filter(entry -> tags.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Environment.LAB);
    }

    /** Returns the smallest suite that includes a test with these tags. */
    static Tier tier(Set<TestTag> tags) {
        if (tags.stream().anyMatch(tag -> tag.getName().startsWith(LONG_TAG))) {
            return Tier.LONG;
        }
        return tags.contains(TestTag.create("core")) ? Tier.CORE : Tier.STANDARD;
    }

    /** Returns the units of a class: one for each tier of its tests, so that none runs twice. */
    private static List<Unit> units(Class<?> owner, List<Method> methods) {
        Set<String> tags = methods.stream().flatMap(m -> m.tags().stream()).collect(toSet());
        List<Tier> tiers = methods.stream().map(Method::tier).distinct().sorted().toList();
        String name = owner.getName().substring(owner.getPackageName().length() + 1);
        if (tiers.size() > 1 && owner.isAnnotationPresent(TestMethodOrder.class)) {
            throw new LabFailure(
                    name + " has ordered tests that belong to different suites",
                    "Move the tag to the class, because its tests depend on each other.");
        }
        Environment environment = environment(tags);
        boolean readsManual = tags.contains("reads-manual");
        List<Unit> units = new ArrayList<>();
        for (Tier tier : tiers) {
            units.add(
                    new Unit(
                            tier == tiers.getFirst() ? name : name + tier.suffix(),
                            tier,
                            tier == Tier.LONG ? Optional.of(subject(name, tags)) : Optional.empty(),
                            environment,
                            new JUnitClass(owner.getName(), tier, Map.of()),
                            readsManual));
        }
        if (tags.contains("each-version")) {
            for (String version : OTHER_VERSIONS) {
                units.add(
                        new Unit(
                                name + "@" + version,
                                Tier.LONG,
                                Optional.of("versions"),
                                environment,
                                new JUnitClass(
                                        owner.getName(),
                                        tiers.getFirst(),
                                        Map.of("lab.postgres", version)),
                                readsManual));
            }
        }
        return units;
    }

    private static String subject(String className, Set<String> tags) {
        List<String> found = tags.stream().filter(tag -> tag.startsWith(LONG_TAG)).toList();
        if (found.size() > 1) {
            throw new LabFailure(
                    className + " has several subjects: " + found,
                    "Choose one, or split the class.");
        }
        return found.getFirst().substring(LONG_TAG.length());
    }
}

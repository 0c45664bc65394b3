package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import io.pgbaton.lab.LabOrder;
import io.pgbaton.lab.suite.Unit.JUnitClass;
import io.pgbaton.lab.suite.Unit.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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
    static final String LONG_TAG = "long-";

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
    private record Method(Class<?> owner, Set<String> tags) {

        boolean isLong() {
            return tags.stream().anyMatch(tag -> tag.startsWith(LONG_TAG));
        }
    }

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
                .toList();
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
        return Stream.of(new Method(innermost ? enclosing.getFirst() : enclosing.getLast(), tags));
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

    /**
     * Returns the units of a class. Its long tests never run without the others, because the tests
     * of an ordered class depend on each other.
     */
    private static List<Unit> units(Class<?> owner, List<Method> methods) {
        Set<String> tags = methods.stream().flatMap(m -> m.tags().stream()).collect(toSet());
        Set<String> subjects =
                tags.stream()
                        .filter(tag -> tag.startsWith(LONG_TAG))
                        .map(tag -> tag.substring(LONG_TAG.length()))
                        .collect(toSet());
        String name = owner.getName().substring(owner.getPackageName().length() + 1);
        Factory factory = new Factory(owner, environment(tags), tags.contains("reads-manual"));
        List<Unit> units = new ArrayList<>();
        if (!methods.stream().allMatch(Method::isLong)) {
            Tier tier = tags.contains("core") ? Tier.CORE : Tier.STANDARD;
            units.add(factory.unit(name, tier, Set.of(), Map.of()));
        }
        if (!subjects.isEmpty()) {
            String whole = units.isEmpty() ? name : name + Unit.WITH_LONG_TESTS;
            units.add(factory.unit(whole, Tier.LONG, subjects, Map.of()));
        }
        if (tags.contains("each-version")) {
            for (String version : OTHER_VERSIONS) {
                units.add(
                        factory.unit(
                                name + "@" + version,
                                Tier.LONG,
                                Set.of("versions"),
                                Map.of("lab.postgres", version)));
            }
        }
        return units;
    }

    private record Factory(Class<?> owner, Environment environment, boolean readsManual) {

        Unit unit(String name, Tier tier, Set<String> subjects, Map<String, String> properties) {
            JUnitClass action = new JUnitClass(owner.getName(), tier == Tier.LONG, properties);
            return new Unit(name, tier, subjects, environment, action, readsManual);
        }
    }
}

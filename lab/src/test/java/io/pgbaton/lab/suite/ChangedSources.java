package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.toSet;

import io.pgbaton.lab.suite.Unit.JUnitClass;
import io.pgbaton.lab.suite.Unit.Tier;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the long tests that a change can affect.
 *
 * @param paths the added, changed and removed files, relative to the checkout
 */
record ChangedSources(List<String> paths, Subjects subjects, UsedClasses usedClasses) {

    /** Returns a file because of which all long tests are selected: a pom, or an unmapped file. */
    Optional<String> selectingAll() {
        return paths.stream().filter(path -> isPom(path) || isUnmapped(path)).findFirst();
    }

    List<Unit> select(Catalog catalog) {
        boolean all = selectingAll().isPresent();
        Set<String> changed = new HashSet<>();
        paths.forEach(path -> changed.addAll(subjects.ofFile(path)));
        Set<String> classes = usedClasses.usersOf(paths.stream().collect(toSet()));
        return catalog.matching(unit ->
                unit.tier() == Tier.LONG
                        && (all
                                || !Collections.disjoint(unit.subjects(), changed)
                                || isAmong(unit, classes)));
    }

    private static boolean isAmong(Unit unit, Set<String> classes) {
        return unit.action() instanceof JUnitClass test
                && classes.contains(test.className().replaceFirst("\\$.*", ""));
    }

    private static boolean isPom(String path) {
        return path.equals("pom.xml") || path.endsWith("/pom.xml");
    }

    private boolean isUnmapped(String path) {
        return !UsedClasses.isTestSource(path) && subjects.ofFile(path).isEmpty();
    }
}

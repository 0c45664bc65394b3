package io.pgbaton.lab.suite;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.suite.Unit.Tier;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All units of a checkout in the order in which they run, and the suites that consist of them. */
record Catalog(List<Unit> units) {

    static Catalog discover(Path checkout) {
        return new Catalog(
                Stream.concat(ScriptUnits.all(checkout).stream(), ClassUnits.all(checkout).stream())
                        .sorted(Comparator.comparing(Unit::environment))
                        .toList());
    }

    List<Unit> upTo(Tier tier) {
        return matching(unit -> unit.tier().compareTo(tier) <= 0);
    }

    List<Unit> ofSubjects(List<String> subjects) {
        return matching(unit -> unit.subject().filter(subjects::contains).isPresent());
    }

    List<Unit> matching(Predicate<Unit> condition) {
        return units.stream().filter(condition).toList();
    }

    /**
     * Returns the units with these names. The name of a class selects all its tests and its nested
     * classes.
     *
     * @throws LabFailure if a name selects nothing
     */
    List<Unit> named(List<String> names) {
        for (String name : names) {
            if (units.stream().noneMatch(unit -> hasName(unit, name))) {
                throw new LabFailure(
                        "there is no test named '" + name + "'",
                        "List the tests: ./pgbaton test all --list");
            }
        }
        return matching(unit -> names.stream().anyMatch(name -> hasName(unit, name)));
    }

    private static boolean hasName(Unit unit, String name) {
        return unit.name().equals(name)
                || unit.name().startsWith(name + "+")
                || unit.name().startsWith(name + "$");
    }
}

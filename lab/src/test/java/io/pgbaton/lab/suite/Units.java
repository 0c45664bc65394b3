package io.pgbaton.lab.suite;

import io.pgbaton.lab.suite.Unit.Script;
import io.pgbaton.lab.suite.Unit.Tier;
import java.util.List;
import java.util.Optional;

/** Sample units for the tests of this package. */
final class Units {

    private Units() {}

    static Unit in(Environment environment, String name) {
        return new Unit(
                name,
                Tier.STANDARD,
                Optional.empty(),
                environment,
                new Script(List.of(name)),
                false);
    }

    static List<String> names(List<Unit> units) {
        return units.stream().map(Unit::name).toList();
    }
}

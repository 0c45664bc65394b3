package io.pgbaton.lab.versions;

import io.pgbaton.lab.AdoptedLab;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests PostgreSQL 18, and the upgrade to 19. */
class Postgres18IT extends OlderVersionScenarios {
    @RegisterExtension
    static final AdoptedLab LAB = new AdoptedLab(builder -> onVersion(builder, 18));

    Postgres18IT() {
        super(LAB, 19, true);
    }
}

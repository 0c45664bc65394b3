package io.pgbaton.lab.versions;

import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.LabPlan;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests PostgreSQL 15 without data checksums, which is its default, and the upgrade to 18. */
class Postgres15IT extends OlderVersionScenarios {
    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder -> onVersion(builder, 15).with(LabPlan.Extra.NO_CHECKSUMS));

    Postgres15IT() {
        super(LAB, 18, false);
    }
}

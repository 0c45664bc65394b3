package io.pgbaton.lab.versions;

import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.LabPlan;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests PostgreSQL 16 without data checksums, which is its default, and the upgrade to 17. */
class Postgres16IT extends OlderVersionScenarios {
    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder -> onVersion(builder, 16).with(LabPlan.Extra.NO_CHECKSUMS));

    Postgres16IT() {
        super(LAB, 17, true);
    }
}

package io.pgbaton.lab.backup;

import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs the backup scenarios with WAL-G. Skipped unless WAL-G is installed; Debian does not package
 * it.
 */
@EnabledIf(value = "installed", disabledReason = "no wal-g is on the PATH")
class WalGIT extends BackupScenarios {

    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(
                    builder -> builder.withoutPools(3).schedulers(1).with(LabPlan.Extra.WAL_G));

    @Override
    Lab lab() {
        return LAB.lab();
    }

    static boolean installed() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "wal-g")));
    }
}

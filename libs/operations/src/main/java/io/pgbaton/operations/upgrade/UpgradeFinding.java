package io.pgbaton.operations.upgrade;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An {@link UpgradePrecheck} that the pre-flight checks of a major upgrade found in a cluster.
 *
 * @param database the affected database; null for the whole cluster
 * @param refuses whether the finding blocks the upgrade
 * @param what a short description
 * @param names the names of the affected objects
 * @param advice the remedy, or the consequence if there is nothing to fix
 */
public record UpgradeFinding(
        UpgradePrecheck obstacle,
        @Nullable String database,
        boolean refuses,
        String what,
        List<String> names,
        String advice) {

    public UpgradeFinding {
        names = List.copyOf(names);
    }

    static UpgradeFinding of(
            UpgradePrecheck precheck, @Nullable String database, List<String> names) {
        return new UpgradeFinding(
                precheck,
                database,
                precheck.blocksUpgrade(),
                precheck.summary(),
                names,
                precheck.advice());
    }
}

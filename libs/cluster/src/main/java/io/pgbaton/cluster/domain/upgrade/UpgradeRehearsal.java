package io.pgbaton.cluster.domain.upgrade;

import java.time.Instant;
import java.util.List;

/**
 * The result of the latest rehearsal of a {@link MajorUpgrade}.
 *
 * @param author the user who ran the rehearsal
 * @param to the major version to which the schema was upgraded
 * @param found the problems found, as PostgreSQL reported them
 */
public record UpgradeRehearsal(String author, Instant at, int to, List<String> found) {

    public UpgradeRehearsal {
        found = List.copyOf(found);
    }
}

package io.pgbaton.cluster.domain.restore;

import java.util.Map;
import java.util.TreeMap;

/**
 * The current password hashes of pgbaton's roles, kept during an in-place restore because the
 * restored data has older passwords or none.
 *
 * @param order the ID of the restore request
 * @param byRole the hash of each role whose password the decider can read
 */
public record RoleSecrets(String order, Map<String, String> byRole) {

    public RoleSecrets {
        byRole = Map.copyOf(new TreeMap<>(byRole));
    }

    @Override
    public String toString() {
        return "secrets of " + byRole.keySet();
    }
}

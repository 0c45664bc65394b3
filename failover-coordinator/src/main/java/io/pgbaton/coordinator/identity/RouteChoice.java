package io.pgbaton.coordinator.identity;

import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.connect.node.NodeException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the numeric address at which one node reaches another node's identified server. A host
 * name may resolve differently on each host, so the source node itself tests every candidate
 * (docs/decisions/0125).
 *
 * @param target the identified server of the target node
 */
record RouteChoice(ServerInstance target, Probe probe) {

    /** Logs in from the source node at the target node. */
    @FunctionalInterface
    interface Probe {
        /**
         * @param address numeric; null to have the source node resolve the host name
         * @return null if the login fails
         */
        @Nullable Answer locate(@Nullable String address) throws NodeException;
    }

    /**
     * The server that answered.
     *
     * @param socket the address on which it accepted the connection; behind NAT, not the one
     *     dialled
     */
    record Answer(long startedMicros, String socket) {}

    /** Returns whether an address reaches the identified server. */
    boolean reaches(String address) throws NodeException {
        return identified(probe.locate(address)) != null;
    }

    /**
     * Returns the route to use: one that is equivalent to the host name if there is one, and
     * otherwise any that reaches the identified server.
     *
     * @param current the recorded route, which is kept if nothing better is found
     * @param resolved the addresses of the host name on this host
     * @param byName whether DNS answers; otherwise a lookup would block a backend of the source
     *     node
     * @return null if the source node has to resolve the host name itself
     */
    @Nullable String choose(@Nullable String current, List<String> resolved, boolean byName)
            throws NodeException {
        Answer named = byName ? identified(probe.locate(null)) : null;
        List<String> candidates = new ArrayList<>();
        if (current != null && (named == null || resolved.contains(current))) {
            candidates.add(current);
        }
        candidates.add(target.peer());
        candidates.addAll(resolved);
        if (named != null) {
            candidates.add(named.socket());
        }
        Set<String> distinct = new LinkedHashSet<>(candidates);
        distinct.remove("");
        for (String candidate : distinct) {
            Answer answer = identified(probe.locate(candidate));
            if (answer != null && (named == null || answer.equals(named))) {
                return candidate;
            }
        }
        return named == null ? current : null;
    }

    private @Nullable Answer identified(@Nullable Answer answer) {
        return answer != null && answer.startedMicros() == target.startedMicros() ? answer : null;
    }
}

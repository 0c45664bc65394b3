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
 * (docs/design/decisions/0125).
 *
 * @param target the identified server of the target node
 */
record RouteChoice(ServerInstance target, Probe probe) {

    /** Makes the source node log in to the target node. */
    @FunctionalInterface
    interface Probe {
        /**
         * Returns the server that the source node reaches at an address.
         *
         * @param address a numeric address, or null to have the source node resolve the host name
         * @return the server that answered, or null if the login fails
         */
        @Nullable Answer locate(@Nullable String address) throws NodeException;
    }

    /**
     * The server that answered a probe.
     *
     * @param socket the address on which the server accepted the connection; behind NAT, this
     *     differs from the address that was connected to
     */
    record Answer(long startedMicros, String socket) {}

    /** Returns whether an address reaches the identified server. */
    boolean reaches(String address) throws NodeException {
        return identified(probe.locate(address)) != null;
    }

    /**
     * Returns the numeric address at which the source node should connect to the target. Prefers an
     * address that is equivalent to the host name, and otherwise takes any that reaches the
     * identified server.
     *
     * @param current the recorded route, which is kept if nothing better is found
     * @param resolved the addresses of the host name on this host
     * @param byName whether DNS is working; otherwise a lookup would block a backend of the source
     *     node
     * @return the address, or null if the source node has to resolve the host name itself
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

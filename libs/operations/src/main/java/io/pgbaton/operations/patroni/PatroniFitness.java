package io.pgbaton.operations.patroni;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Finds conditions that would prevent or impair Patroni's next failover, based on Patroni's own
 * etcd keys. Performs no I/O.
 */
public final class PatroniFitness {

    private PatroniFitness() {}

    /** Returns the problems that should be fixed while the primary is still running. */
    public static List<ReadinessFinding> of(
            ClusterSpec spec, String primary, PatroniState patroni) {
        String scope = scope(spec);
        List<ReadinessFinding> found = new ArrayList<>();
        if (patroni.paused()) {
            found.add(ReadinessFinding.unfit(ReadinessFinding.CLUSTER, pausedMessage(spec)));
        }
        List<PatroniMember> others =
                patroni.members().values().stream()
                        .filter(member -> !member.name().equals(primary))
                        .toList();
        if (others.stream().noneMatch(PatroniMember::candidate)) {
            found.add(
                    ReadinessFinding.unfit(
                            ReadinessFinding.CLUSTER,
                            others.isEmpty()
                                    ? "no other member is running, so no standby could replace %s: start Patroni on another node"
                                            .formatted(primary)
                                    : "no other member is promotable, so none would replace %s: remove %s, and run patronictl reload %s"
                                            .formatted(
                                                    primary,
                                                    others.stream()
                                                            .map(member ->
                                                                    member.noFailoverCause()
                                                                            + " from "
                                                                            + member.name())
                                                            .collect(Collectors.joining(" or ")),
                                                    scope)));
        }
        patroni.restarts()
                .forEach((member, settings) ->
                        found.add(
                                ReadinessFinding.weak(
                                        member,
                                        "has a pending restart%s: patronictl restart %s %s"
                                                .formatted(
                                                        settings.isEmpty()
                                                                ? ""
                                                                : " (" + settings + ")",
                                                        scope,
                                                        member))));
        return found;
    }

    /**
     * Returns a warning for each member whose API does not respond. Reports nothing if no member
     * responds, because the API may be deliberately blocked for this host.
     *
     * @param answers whether the API responded, by member name
     */
    public static List<ReadinessFinding> unresponsiveApiWarnings(Map<String, Boolean> answers) {
        return answers.containsValue(true)
                ? answers.entrySet().stream()
                        .filter(member -> !member.getValue())
                        .map(member ->
                                ReadinessFinding.weak(
                                        member.getKey(),
                                        "its Patroni REST API does not respond, unlike the other members':"
                                                + " switchovers and patronictl need it; check"
                                                + " restapi in its configuration, its log, and the"
                                                + " network"))
                        .toList()
                : List.of();
    }

    /**
     * Returns the message that Patroni is paused and will not fail over, with the command to resume
     * it.
     */
    public static String pausedMessage(ClusterSpec spec) {
        return "Patroni is paused (maintenance mode), and will not replace a failed leader: patronictl"
                + " resume "
                + scope(spec);
    }

    /** Returns the cluster's Patroni scope, which is its name in patronictl. */
    public static String scope(ClusterSpec spec) {
        Patroni declared = Objects.requireNonNull(spec.patroni());
        return declared.scope();
    }
}

package io.pgbaton.operations.patroni;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.operations.readiness.Defect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** What keeps Patroni from its next failover, or weakens it, by its own keys. Pure. */
public final class PatroniFitness {

    private PatroniFitness() {}

    /** What is to be mended while the primary leads. */
    public static List<Defect> of(ClusterSpec spec, String primary, PatroniState patroni) {
        String scope = scope(spec);
        List<Defect> found = new ArrayList<>();
        if (patroni.paused()) {
            found.add(Defect.unfit(Defect.CLUSTER, paused(spec)));
        }
        List<PatroniMember> others =
                patroni.members().values().stream()
                        .filter(member -> !member.name().equals(primary))
                        .toList();
        if (others.stream().noneMatch(PatroniMember::candidate)) {
            found.add(
                    Defect.unfit(
                            Defect.CLUSTER,
                            others.isEmpty()
                                    ? "no other member runs, so nobody would replace %s: start Patroni on another one"
                                            .formatted(primary)
                                    : "no other member may lead, so none would replace %s: remove %s, and run patronictl reload %s"
                                            .formatted(
                                                    primary,
                                                    others.stream()
                                                            .map(
                                                                    member ->
                                                                            member.noFailoverCause()
                                                                                    + " from "
                                                                                    + member.name())
                                                            .collect(Collectors.joining(" or ")),
                                                    scope)));
        }
        patroni.restarts()
                .forEach(
                        (member, settings) ->
                                found.add(
                                        Defect.weak(
                                                member,
                                                "waits for a restart%s: patronictl restart %s %s"
                                                        .formatted(
                                                                settings.isEmpty()
                                                                        ? ""
                                                                        : " (" + settings + ")",
                                                                scope,
                                                                member))));
        return found;
    }

    /**
     * Members whose API is away. Where none answers it may be kept from this host on purpose.
     *
     * @param answers by member
     */
    public static List<Defect> silent(Map<String, Boolean> answers) {
        return answers.containsValue(true)
                ? answers.entrySet().stream()
                        .filter(member -> !member.getValue())
                        .map(
                                member ->
                                        Defect.weak(
                                                member.getKey(),
                                                "its Patroni's API does not answer, and others' do:"
                                                        + " switchovers and patronictl need it; see"
                                                        + " restapi in its file, its log, and the"
                                                        + " network"))
                        .toList()
                : List.of();
    }

    /** Why nobody takes over, and what ends that. */
    public static String paused(ClusterSpec spec) {
        return "Patroni is paused (maintenance mode), and replaces no dead leader: patronictl"
                + " resume "
                + scope(spec);
    }

    /** What patronictl calls the cluster. */
    public static String scope(ClusterSpec spec) {
        Patroni declared = Objects.requireNonNull(spec.patroni());
        return declared.scope();
    }
}

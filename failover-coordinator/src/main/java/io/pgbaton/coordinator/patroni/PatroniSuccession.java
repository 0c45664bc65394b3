package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Eligibility;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.operations.patroni.PatroniFitness;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import java.util.List;

/** Predicts which members Patroni could promote next. Has no side effects. */
final class PatroniSuccession {
    private PatroniSuccession() {}

    /**
     * Returns the members that Patroni could promote, given these observations by the
     * health-monitors.
     */
    static Forecast.Succession of(
            ClusterSpec spec, String primary, PatroniState patroni, Evidence evidence) {
        if (patroni.paused()) {
            return new Forecast.Succession.NoSuccessor(PatroniFitness.pausedMessage(spec), true);
        }
        List<String> able =
                patroni.members().keySet().stream()
                        .filter(member ->
                                eligibility(patroni, member, primary)
                                        .requireSeenAsStandby(evidence)
                                        .objection()
                                        .isEmpty())
                        .toList();
        return able.isEmpty()
                ? new Forecast.Succession.NoSuccessor(
                        "no running member is eligible for promotion by Patroni; see patronictl list "
                                + PatroniFitness.scope(spec),
                        false)
                : new Forecast.Succession.Of(able);
    }

    /** Returns whether Patroni's keys allow a member to become the next primary. */
    static Eligibility eligibility(PatroniState patroni, String member, String primary) {
        PatroniMember found = patroni.members().get(member);
        return Eligibility.fromPatroniMember(
                        member, found != null, found != null && found.candidate(), patroni.sync())
                .requireNotPrimary(primary);
    }
}

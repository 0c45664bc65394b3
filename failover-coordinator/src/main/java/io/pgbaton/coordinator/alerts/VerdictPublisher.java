package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.PrimaryJudged;
import java.time.Instant;
import org.jboss.logging.Logger;

/** Logs each change of the verdict and publishes it as an event, once. */
final class VerdictPublisher {

    private static final Logger LOG = Logger.getLogger(VerdictPublisher.class);

    private final RecoveryContext context;
    private String last = "";

    VerdictPublisher(RecoveryContext context) {
        this.context = context;
    }

    void publishIfChanged(Topology topology, Judgement judgement) {
        String label = judgement.verdict().label();
        if (label.equals(last)) {
            return;
        }
        last = label;
        Instant now = context.clock().instant();
        Instant since = judgement.refusing().values().stream().min(Instant::compareTo).orElse(now);
        LOG.infof(
                "verdict cluster=%s primary=%s verdict=%s reason=%s",
                context.spec().name(), topology.primary(), label, judgement.reason());
        context.events()
                .publish(
                        new PrimaryJudged(
                                context.spec().name(),
                                topology.primary(),
                                topology.epoch().number(),
                                label,
                                now,
                                since,
                                judgement.reason(),
                                judgement.evidence()));
    }
}

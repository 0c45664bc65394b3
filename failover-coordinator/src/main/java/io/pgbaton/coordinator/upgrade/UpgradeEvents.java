package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.events.UpgradeAdvanced;
import java.time.Instant;
import java.util.Optional;

/** Decides which changes to a major upgrade's record are published as events. */
final class UpgradeEvents {

    private UpgradeEvents() {}

    /**
     * Returns the event for a change of state, or for a status message where there was none.
     * Further messages within a state change often, and are shown only by the status command.
     */
    static Optional<UpgradeAdvanced> of(
            String cluster, MajorUpgrade before, MajorUpgrade now, Instant at) {
        boolean first = before.answer() == null && now.answer() != null;
        return before.state() == now.state() && !first
                ? Optional.empty()
                : Optional.of(
                        new UpgradeAdvanced(
                                cluster,
                                now.from(),
                                now.to(),
                                now.activeVersion(),
                                now.state().name(),
                                now.describe(),
                                at));
    }
}

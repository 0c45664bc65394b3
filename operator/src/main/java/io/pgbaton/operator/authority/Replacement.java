package io.pgbaton.operator.authority;

import io.pgbaton.operator.pki.Authority;
import io.pgbaton.operator.status.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a step of replacing the CA is complete (docs/design/decisions/0153). Used by one
 * thread.
 */
final class Replacement {

    /** The time within which a kubelet updates a mounted Secret, and the server reloads it. */
    private static final Duration RELOAD_TIME = Duration.ofMinutes(2);

    /** Everything that uses the CA's certificates. */
    interface Users {

        /** Returns the names of the objects that have not reached the CA's current step. */
        List<String> behind(Authority authority);

        /**
         * Restarts etcd's members with the CAs of this step, and returns whether that is complete.
         */
        boolean restartEtcd(Authority authority);
    }

    private record Reached(Authority.Step step, Instant at) {}

    private final Users users;
    private final String switchCommand;

    /** Since when all Secrets have been at one step. A restarted operator waits again. */
    private @Nullable Reached reached;

    Replacement(Users users, String switchCommand) {
        this.users = users;
        this.switchCommand = switchCommand;
    }

    /**
     * Returns why the next step cannot begin yet, or empty if it can.
     *
     * @param switching whether the user has confirmed that the applications trust the new CA
     */
    Optional<Finding> waitsFor(Authority authority, boolean switching, Instant now) {
        Authority.Step step = authority.step();
        List<String> behind = users.behind(authority);
        if (!behind.isEmpty()) {
            reached = null;
            return Optional.of(waiting(String.join(", ", behind)));
        }
        Reached since =
                reached != null && reached.step() == step ? reached : new Reached(step, now);
        reached = since;
        if (step != Authority.Step.ISSUE && !users.restartEtcd(authority)) {
            return Optional.of(waiting("etcd's members to restart"));
        }
        if (step != Authority.Step.DISTRUST && now.isBefore(since.at().plus(RELOAD_TIME))) {
            return Optional.of(waiting("the pods to load their Secrets"));
        }
        if (step == Authority.Step.TRUST && !switching) {
            return Optional.of(
                    Finding.yes(
                            "NewAuthorityTrusted",
                            "pgbaton trusts the new CA. Give the current ca.crt to all clients that verify the server, and then run: "
                                    + switchCommand));
        }
        return Optional.empty();
    }

    static Finding waiting(String what) {
        return Finding.yes(
                "ReplacingAuthority", "The replacement of the CA waits for " + what + ".");
    }
}

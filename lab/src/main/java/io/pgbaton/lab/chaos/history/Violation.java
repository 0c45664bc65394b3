package io.pgbaton.lab.chaos.history;

import java.util.Locale;

/**
 * A violation of a guarantee, found by a chaos run.
 *
 * @param text the operations, nodes or states that are the evidence
 */
public record Violation(Kind kind, String text) {

    /** The guarantee that was violated. */
    public enum Kind {
        /** An acknowledged append is missing from the final data. */
        LOST_WRITE,
        /** An acknowledged insert of a unique id is missing from the final data. */
        LOST_INSERT,
        /** The same, for a client whose driver cancels slow statements. */
        LOST_CANCELED_INSERT,
        /** A row is missing, although the subscription has received later ones. */
        LOST_SUBSCRIBED_ROW,
        /** Data that was present at the end of an earlier round is missing. */
        LOST_HISTORY,
        /** A transaction that failed before its COMMIT took effect. */
        ABORTED_WRITE,
        /** An element appears twice in a list, or was never appended. */
        STRANGE_ELEMENT,
        /** Only part of a transaction is visible. */
        TORN_TRANSACTION,
        /** A read missed a write that was acknowledged before the read was invoked. */
        STALE_READ,
        /**
         * A read returned data that later disappeared, so its result is not a prefix of the final
         * list.
         */
        VANISHED_READ,
        /** An append precedes, in its list, one that was acknowledged before it was invoked. */
        ORDER,
        /** Two nodes acknowledged writes in different epochs at the same time. */
        TWO_PRIMARIES,
        /**
         * A failover occurred although no fault justified it, for example when only some hosts
         * could not reach the primary.
         */
        NEEDLESS_FAILOVER,
        /** A refusal gave a false reason. */
        UNTRUE_REFUSAL,
        /**
         * {@code status} had promised that writes would continue after this loss, but they did not.
         */
        OPTIMISTIC_FORECAST,
        /** All faults were removed, but the cluster did not become healthy in time. */
        NOT_HEALED;

        /** Returns the name used in files. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Override
    public String toString() {
        return kind.label() + ": " + text;
    }
}

package io.pgbaton.cluster.domain;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A forecast of what would happen if one more component failed. The decider last computed it while
 * the primary was healthy.
 *
 * @param epoch the epoch of that primary
 * @param losses the possible failures, starting with that of the primary
 */
public record FailureForecast(Epoch epoch, List<Loss> losses) {

    public FailureForecast {
        losses = List.copyOf(losses);
    }

    /**
     * The effect of losing one component, or any one of several components whose loss has the same
     * effect.
     *
     * @param part the components, for example "pg2 or pg3"
     * @param harm whether clients would have to wait for an operator, either after this failure or
     *     after the next one
     * @param then the effect, as one clause
     * @param noSuccessor whether the component is the primary, and no standby would be promoted
     */
    public record Loss(
            String part,
            boolean harm,
            String then,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean noSuccessor) {

        private static final String NO_SUCCESSOR = "no standby can be promoted: ";

        /**
         * The prefix of {@code then} that versions before 0.5.0 store instead of {@code
         * noSuccessor}.
         */
        private static final String OLD_NO_SUCCESSOR = "nobody takes over: ";

        public Loss {
            if (then.startsWith(OLD_NO_SUCCESSOR)) {
                then = NO_SUCCESSOR + then.substring(OLD_NO_SUCCESSOR.length());
                noSuccessor = true;
            }
        }

        public Loss(String part, boolean harm, String then) {
            this(part, harm, then, false);
        }

        /** Returns the loss of a primary that no standby would replace. */
        public static Loss withoutSuccessor(String primary, boolean harm, String why) {
            return new Loss(primary, harm, NO_SUCCESSOR + why, true);
        }

        /** Returns the failure and its effect as one sentence. */
        public String asSentence() {
            return "If %s is lost, %s.".formatted(part, then);
        }
    }

    /**
     * Returns the sentences to show an operator: what happens if the primary fails, and which other
     * failures would cause harm.
     */
    public List<String> describe() {
        return losses.stream()
                .filter(loss -> loss.harm() || loss.equals(losses.getFirst()))
                .map(Loss::asSentence)
                .toList();
    }
}

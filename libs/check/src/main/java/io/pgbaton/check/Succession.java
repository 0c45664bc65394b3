package io.pgbaton.check;

import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Determines whether promoting one of the fit standbys would restore writes. Performs no I/O. */
final class Succession {

    private final FailoverManager manager;
    private final List<Server> successors;
    private final Map<String, WriteBlocker> blockers = new LinkedHashMap<>();

    /**
     * Evaluates each promotion candidate.
     *
     * @param successors the standbys that could be promoted
     */
    Succession(DiscoveredCluster discovered, FailoverManager manager, List<Server> successors) {
        this.manager = manager;
        this.successors = successors;
        successors.forEach(successor ->
                manager.findWriteBlocker(successor, discovered)
                        .ifPresent(blocker -> blockers.put(successor.name(), blocker)));
    }

    /**
     * Returns the promotion candidates, except those whose promotion is known not to restore
     * writes.
     */
    List<String> successors() {
        return Words.names(successors).stream().filter(name -> !blocked().contains(name)).toList();
    }

    List<String> blocked() {
        return nodesBlockedBy(WriteBlocker::certain);
    }

    private List<String> nodesBlockedBy(Predicate<WriteBlocker> kind) {
        return blockers.entrySet().stream()
                .filter(entry -> kind.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    void note(Notes notes) {
        // An operator can choose a standby that works; a failover manager may choose any.
        boolean critical = successors().isEmpty() || manager.name() != null;
        blockers.forEach((name, blocker) -> {
            String text = blocker.cause() + "; " + blocker.remedy();
            if (blocker.certain()) {
                notes.addDataLoss(
                        new ReadinessFinding(
                                name,
                                critical
                                        ? ReadinessFinding.Weight.UNFIT
                                        : ReadinessFinding.Weight.WEAK,
                                "its promotion would not restore writes: " + text));
            } else {
                notes.unknown(name, "whether its promotion would restore writes: " + text);
            }
        });
    }

    /**
     * Returns whether writes would resume, worded as the end of a sentence that begins with the
     * primary's failure. Requires at least one promotion candidate.
     *
     * @param automatic whether the failover manager would promote a standby
     */
    Claim writesResumeClaim(CheckReport.Answer automatic) {
        if (successors().isEmpty()) {
            String first = blocked().getFirst();
            return Claim.no(
                    "a failover would not restore writes: %s could be promoted, but %s%s."
                            .formatted(
                                    Words.list(blocked(), "or"),
                                    successors.size() == 1 ? "" : "on " + first + " ",
                                    Objects.requireNonNull(blockers.get(first)).cause()));
        }
        List<String> doubtful = nodesBlockedBy(blocker -> !blocker.certain());
        List<String> caveats = new ArrayList<>();
        if (!blocked().isEmpty()) {
            caveats.add(
                    "promoting %s would not restore writes".formatted(Words.list(blocked(), "or")));
        }
        if (!doubtful.isEmpty()) {
            caveats.add(
                    "whether promoting %s would restore writes is unknown"
                            .formatted(Words.list(doubtful, "or")));
        }
        boolean sure = caveats.isEmpty() && manager.predictable();
        if (automatic == CheckReport.Answer.NO) {
            caveats.add(manager.name() + " would not fail over");
        }
        String sentence =
                "%s could take over%s."
                        .formatted(
                                Words.list(successors(), "or"),
                                caveats.isEmpty() ? "" : ", but " + String.join(", and ", caveats));
        return sure ? Claim.yes(sentence) : Claim.unknown(sentence);
    }
}

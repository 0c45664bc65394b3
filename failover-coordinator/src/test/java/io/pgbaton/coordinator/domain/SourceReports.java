package io.pgbaton.coordinator.domain;

import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One combination of simultaneous reports about the primary pg1. They come from three vantages, the
 * voters pg2 and pg3, and pg4, which is not a voter. The order among the vantages, and among the
 * voters, is irrelevant.
 */
public record SourceReports(List<Vantage> vantages, List<Voter> voters, Other other) {

    private static final List<String> VANTAGES = List.of("a", "b", "c");
    private static final List<String> VOTERS = List.of("pg2", "pg3");
    private static final long LONG = 3000;

    public SourceReports {
        vantages = vantages.stream().sorted().toList();
        voters = voters.stream().sorted().toList();
    }

    /** What a vantage observes of the primary. */
    enum Vantage {
        ABSENT,
        COMMITS,
        HANGS,
        DISK_FULL,
        READ_ONLY,
        NO_LOGINS,
        REJECTS,
        REFUSED,
        REFUSED_TWICE,
        SILENT,
        SILENT_FOR_LONG,
        RESTARTS,
        RESTARTS_FOR_LONG;

        private void addTo(EvidenceBuilder seen, String vantage) {
            switch (this) {
                case ABSENT -> {}
                case COMMITS -> answered(seen, vantage, HeartbeatOutcome.COMMITTED);
                case HANGS -> answered(seen, vantage, HeartbeatOutcome.UNANSWERED);
                case DISK_FULL -> answered(seen, vantage, HeartbeatOutcome.DISK_FULL);
                case READ_ONLY -> answered(seen, vantage, HeartbeatOutcome.READ_ONLY);
                case NO_LOGINS ->
                        seen.answered("pg1", vantage)
                                .logins(
                                        "pg1",
                                        new NodeObserved.Logins(
                                                ProbeOutcome.SILENT, LONG, "no answer"),
                                        vantage);
                case REJECTS -> seen.outcome("pg1", ProbeOutcome.REJECTED, 9, 9000, vantage);
                case REFUSED -> seen.refused("pg1", 1, 0, vantage);
                case REFUSED_TWICE -> seen.refused("pg1", 2, 100, vantage);
                case SILENT -> seen.silent("pg1", 100, vantage);
                case SILENT_FOR_LONG -> seen.silent("pg1", LONG, vantage);
                case RESTARTS -> seen.restarting("pg1", 100, vantage);
                case RESTARTS_FOR_LONG -> seen.restarting("pg1", 5000, vantage);
            }
        }

        private static void answered(
                EvidenceBuilder seen, String vantage, HeartbeatOutcome heartbeat) {
            seen.answered("pg1", vantage).heartbeats("pg1", heartbeat, LONG, vantage);
        }
    }

    /** The state that a voter reports. A dry voter has received nothing for a long time. */
    enum Voter {
        UNREACHABLE,
        CUT_OFF,
        CUT_OFF_AND_DRY,
        STREAMS,
        STREAMS_AND_DRY;

        private void addTo(EvidenceBuilder seen, String voter) {
            switch (this) {
                case UNREACHABLE -> {}
                case CUT_OFF -> seen.cutOff(voter);
                case CUT_OFF_AND_DRY -> seen.cutOff(voter).dry(voter, LONG);
                case STREAMS -> seen.streaming(voter);
                case STREAMS_AND_DRY -> seen.streaming(voter).dry(voter, LONG);
            }
        }
    }

    /** Whether pg4 accepts writes, and if so whether on timeline 1 or on the primary's timeline. */
    enum Other {
        QUIET,
        OLD_PRIMARY,
        SECOND_PRIMARY;

        private void addTo(EvidenceBuilder seen) {
            if (this != QUIET) {
                seen.state("pg4", writable(this == OLD_PRIMARY ? 1 : 2), "a", "b", "c");
            }
        }

        private static NodeState writable(int timeline) {
            return new NodeState(
                    false, timeline, "0/1", null, null, false, false, "", null, "7000", 170011,
                    List.of(), null, List.of(), Map.of(), null, null, null, null, null);
        }
    }

    /** Returns every combination of reports. */
    public static Set<SourceReports> all() {
        Set<SourceReports> all = new LinkedHashSet<>();
        for (Vantage a : Vantage.values()) {
            for (Vantage b : Vantage.values()) {
                for (Vantage c : Vantage.values()) {
                    if (a.compareTo(b) <= 0 && b.compareTo(c) <= 0) {
                        addAll(all, List.of(a, b, c));
                    }
                }
            }
        }
        return all;
    }

    private static void addAll(Set<SourceReports> all, List<Vantage> vantages) {
        for (Voter one : Voter.values()) {
            for (Voter two : Voter.values()) {
                for (Other other : Other.values()) {
                    all.add(new SourceReports(vantages, List.of(one, two), other));
                }
            }
        }
    }

    /** Returns every combination that results from changing one of these reports. */
    public Set<SourceReports> changed() {
        Set<SourceReports> changed = new LinkedHashSet<>();
        for (int i = 0; i < vantages.size(); i++) {
            for (Vantage word : Vantage.values()) {
                changed.add(new SourceReports(replaced(vantages, i, word), voters, other));
            }
        }
        for (int i = 0; i < voters.size(); i++) {
            for (Voter word : Voter.values()) {
                changed.add(new SourceReports(vantages, replaced(voters, i, word), other));
            }
        }
        for (Other word : Other.values()) {
            changed.add(new SourceReports(vantages, voters, word));
        }
        return changed;
    }

    private static <T> List<T> replaced(List<T> words, int index, T word) {
        List<T> all = new ArrayList<>(words);
        all.set(index, word);
        return all;
    }

    public Evidence evidence() {
        EvidenceBuilder seen = new EvidenceBuilder();
        for (int i = 0; i < vantages.size(); i++) {
            vantages.get(i).addTo(seen, VANTAGES.get(i));
        }
        for (int i = 0; i < voters.size(); i++) {
            voters.get(i).addTo(seen, VOTERS.get(i));
        }
        other.addTo(seen);
        return seen.evidence();
    }
}

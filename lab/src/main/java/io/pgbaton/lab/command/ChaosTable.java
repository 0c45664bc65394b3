package io.pgbaton.lab.command;

import io.pgbaton.lab.chaos.ChaosReport;
import io.pgbaton.lab.chaos.RoundResult;
import io.pgbaton.lab.chaos.RoundResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Formats the results of a chaos run as text: the lines for each round, and a summary by kind of
 * fault.
 */
final class ChaosTable {
    private static final String PAIRS = "two at a time";

    private ChaosTable() {}

    /** Returns the lines for one round. */
    static List<String> line(RoundResult round) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "%4d  %-9s gap %6d ms, direct %6d ms, healthy after %s  %s%s%s"
                        .formatted(
                                round.number(),
                                round.outcome().name().toLowerCase(Locale.ROOT),
                                round.gap().toMillis(),
                                round.directGap().toMillis(),
                                round.healing().map(h -> h.toMillis() + " ms").orElse("-"),
                                round.kinds(),
                                round.moved().map(moved -> ", " + moved).orElse(""),
                                round.refusals().isEmpty() ? "" : ", " + round.refusals()));
        round.injected()
                .forEach(injected ->
                        lines.add(
                                "      %s: %s, for %.1f s"
                                        .formatted(
                                                injected.planned().kind().label(),
                                                injected.target(),
                                                injected.planned().lasts().toMillis() / 1000.0)));
        return lines;
    }

    /** Returns the summary of all rounds, by kind of fault. */
    static List<String> of(ChaosReport report) {
        Map<String, List<RoundResult>> byKind = new TreeMap<>();
        for (RoundResult round : report.rounds()) {
            byKind.computeIfAbsent(
                            round.injected().size() > 1 ? PAIRS : round.kinds(),
                            kind -> new ArrayList<>())
                    .add(round);
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                "%-26s %5s %10s %7s %8s %6s %24s %5s"
                        .formatted(
                                "fault",
                                "runs",
                                "recovered",
                                "waited",
                                "refused",
                                "stuck",
                                "gap min/median/max, ms",
                                "lost"));
        byKind.forEach((kind, rounds) -> lines.add(row(kind, rounds)));
        report.notInjected().stream()
                .collect(
                        Collectors.groupingBy(
                                fault -> fault.kind().label(), TreeMap::new, Collectors.counting()))
                .forEach((kind, count) ->
                        lines.add("%-26s %5d not injected".formatted(kind, count)));
        return lines;
    }

    private static String row(String kind, List<RoundResult> rounds) {
        List<Long> gaps = rounds.stream().map(round -> round.gap().toMillis()).sorted().toList();
        return "%-26s %5d %10d %7d %8d %6d %24s %5d"
                .formatted(
                        kind,
                        rounds.size(),
                        count(rounds, Outcome.RECOVERED),
                        count(rounds, Outcome.WAITED),
                        count(rounds, Outcome.REFUSED),
                        count(rounds, Outcome.STUCK),
                        "%d / %d / %d"
                                .formatted(
                                        gaps.getFirst(), gaps.get(gaps.size() / 2), gaps.getLast()),
                        rounds.stream().mapToLong(RoundResult::lost).sum());
    }

    private static long count(List<RoundResult> rounds, Outcome outcome) {
        return rounds.stream().filter(round -> round.outcome() == outcome).count();
    }
}

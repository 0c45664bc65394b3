package io.pgbaton.lab.command;

import io.pgbaton.lab.rest.Cost;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats idle resource usage as a table, with one line for each component. */
final class RestTable {

    private RestTable() {}

    static List<String> of(List<Cost> costs) {
        List<String> lines = new ArrayList<>();
        lines.add(row("", RestFigures::key));
        costs.forEach(cost -> lines.add(line(cost)));
        return lines;
    }

    private static String line(Cost cost) {
        return row(cost.part(), figure -> "%.2f".formatted(figure.of(cost)));
    }

    private static String row(String name, Function<RestFigures, String> text) {
        return "%-21s".formatted(name)
                + Stream.of(RestFigures.values())
                        .map(figure -> "%15s".formatted(text.apply(figure)))
                        .collect(Collectors.joining());
    }
}

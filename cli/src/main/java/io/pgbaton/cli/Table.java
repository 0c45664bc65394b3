package io.pgbaton.cli;

import java.util.ArrayList;
import java.util.List;

/**
 * A plain-text table. Each column is as wide as its widest cell, with two spaces between columns.
 */
public final class Table {

    private final List<String> headings;
    private final List<Boolean> rightAligned;
    private final List<List<String>> rows = new ArrayList<>();

    /** Creates a table with these column headings. A leading {@code >} right-aligns the column. */
    public Table(String... headings) {
        this.headings =
                List.of(headings).stream()
                        .map(h -> h.startsWith(">") ? h.substring(1) : h)
                        .toList();
        this.rightAligned = List.of(headings).stream().map(h -> h.startsWith(">")).toList();
    }

    /** Adds a row, which must have one cell per column. */
    public Table row(String... cells) {
        if (cells.length != headings.size()) {
            throw new IllegalArgumentException(
                    cells.length + " cells, " + headings.size() + " columns");
        }
        rows.add(List.of(cells));
        return this;
    }

    @Override
    public String toString() {
        List<Integer> widths = new ArrayList<>();
        for (int i = 0; i < headings.size(); i++) {
            int column = i;
            widths.add(
                    rows.stream()
                            .mapToInt(row -> row.get(column).length())
                            .reduce(headings.get(i).length(), Math::max));
        }
        StringBuilder text = new StringBuilder(line(headings, widths));
        for (List<String> row : rows) {
            text.append('\n').append(line(row, widths));
        }
        return text.toString();
    }

    private String line(List<String> cells, List<Integer> widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            String padding = " ".repeat(widths.get(i) - cells.get(i).length());
            line.append(rightAligned.get(i) ? padding + cells.get(i) : cells.get(i) + padding);
            line.append("  ");
        }
        return line.toString().stripTrailing();
    }
}

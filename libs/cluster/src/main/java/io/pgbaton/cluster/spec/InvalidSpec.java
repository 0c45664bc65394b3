package io.pgbaton.cluster.spec;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown when a cluster file is invalid. It lists all problems in the order of their lines. */
public final class InvalidSpec extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_SHOWN = 100;

    private final transient List<Problem> problems;
    private final transient List<Correction> corrections;

    /**
     * One problem in a file.
     *
     * @param source the file's name
     * @param line the line number, counted from 1
     * @param path the location in the file's structure, for example {@code spec.nodes[1].name};
     *     empty for the file as a whole
     * @param reason what is wrong and how to fix it
     */
    public record Problem(String source, int line, String path, String reason) {
        @Override
        public String toString() {
            return source + ":" + line + ": " + (path.isEmpty() ? "" : path + ": ") + reason;
        }
    }

    /**
     * An unambiguous correction of a rejected value.
     *
     * @param from the start of the value in the text, counted in code points
     * @param to the end of the value
     */
    record Correction(int from, int to, String suggestion) {}

    InvalidSpec(List<Problem> problems, List<Correction> corrections) {
        super(message(problems));
        this.problems = problems.stream().sorted(ORDER).toList();
        this.corrections = List.copyOf(corrections);
    }

    private static final Comparator<Problem> ORDER = Comparator.comparingInt(Problem::line);

    private static String message(List<Problem> problems) {
        String shown =
                problems.stream()
                        .sorted(ORDER)
                        .limit(MAX_SHOWN)
                        .map(Problem::toString)
                        .collect(Collectors.joining("\n"));
        return problems.size() > MAX_SHOWN
                ? shown + "\nand " + (problems.size() - MAX_SHOWN) + " more problems"
                : shown;
    }

    /** Returns the rejected text with all unambiguous corrections applied. */
    String corrected(String yaml) {
        StringBuilder text = new StringBuilder();
        CodePointOffsets offsets = new CodePointOffsets(yaml);
        int copied = 0;
        for (Correction correction :
                corrections.stream().sorted(Comparator.comparingInt(Correction::from)).toList()) {
            int from = offsets.of(correction.from());
            // A value with an anchor is reported once for each alias.
            if (from >= copied) {
                text.append(yaml, copied, from).append(correction.suggestion());
                copied = offsets.of(correction.to());
            }
        }
        return text.append(yaml, copied, yaml.length()).toString();
    }

    /** Returns all problems; there is at least one. */
    public List<Problem> problems() {
        return problems;
    }
}

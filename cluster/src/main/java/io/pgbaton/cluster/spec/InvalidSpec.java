package io.pgbaton.cluster.spec;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A cluster file that is refused, with everything that is wrong with it, in the file's order. */
public final class InvalidSpec extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MOST_SHOWN = 100;

    private final transient List<Problem> problems;
    private final transient List<Correction> corrections;

    /**
     * One thing that is wrong.
     *
     * @param source the file's name
     * @param line counted from 1
     * @param path where in the file's structure, for example {@code spec.nodes[1].name}; empty for
     *     the file itself
     * @param reason what is wrong and what to do
     */
    public record Problem(String source, int line, String path, String reason) {
        @Override
        public String toString() {
            return source + ":" + line + ": " + (path.isEmpty() ? "" : path + ": ") + reason;
        }
    }

    /**
     * What a value can only have meant.
     *
     * @param from where it stands in the text, counted in code points
     * @param to where it ends
     */
    record Correction(int from, int to, String meant) {}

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
                        .limit(MOST_SHOWN)
                        .map(Problem::toString)
                        .collect(Collectors.joining("\n"));
        return problems.size() > MOST_SHOWN
                ? shown + "\nand " + (problems.size() - MOST_SHOWN) + " more problems"
                : shown;
    }

    /** The text that was refused, with what is certain put right. */
    String corrected(String yaml) {
        StringBuilder text = new StringBuilder();
        CodePointOffsets offsets = new CodePointOffsets(yaml);
        int copied = 0;
        for (Correction correction :
                corrections.stream().sorted(Comparator.comparingInt(Correction::from)).toList()) {
            int from = offsets.of(correction.from());
            // A value with an anchor is reported once for each alias.
            if (from >= copied) {
                text.append(yaml, copied, from).append(correction.meant());
                copied = offsets.of(correction.to());
            }
        }
        return text.append(yaml, copied, yaml.length()).toString();
    }

    /** All of them, at least one. */
    public List<Problem> problems() {
        return problems;
    }
}

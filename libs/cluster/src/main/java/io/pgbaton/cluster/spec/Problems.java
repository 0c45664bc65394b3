package io.pgbaton.cluster.spec;

import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Collects the problems found in one file. */
final class Problems {

    private final String source;
    private final boolean stored;
    private final List<InvalidSpec.Problem> found = new ArrayList<>();
    private final List<InvalidSpec.Correction> corrections = new ArrayList<>();

    /**
     * Creates an empty collection of problems.
     *
     * @param stored whether the file was already accepted, perhaps by a later version; unknown keys
     *     are then ignored instead of reported
     */
    Problems(String source, boolean stored) {
        this.source = source;
        this.stored = stored;
    }

    boolean stored() {
        return stored;
    }

    void add(int line, String path, String reason) {
        found.add(new InvalidSpec.Problem(source, line, path, reason));
    }

    /** Records a rejected value, and its correction if there is an unambiguous one. */
    void add(ScalarNode value, String path, ScalarReader.Refused refusal) {
        add(value.getStartMark().getLine() + 1, path, String.valueOf(refusal.getMessage()));
        String suggestion = refusal.suggestion();
        if (suggestion != null) {
            String anchor = value.getAnchor() == null ? "" : "&" + value.getAnchor() + " ";
            corrections.add(
                    new InvalidSpec.Correction(
                            value.getStartMark().getIndex(),
                            value.getEndMark().getIndex(),
                            anchor + suggestion));
        }
    }

    void throwIfAny() {
        if (!found.isEmpty()) {
            throw found();
        }
    }

    InvalidSpec found() {
        return new InvalidSpec(found, corrections);
    }
}

package io.pgbaton.cluster.spec;

/**
 * Turns the YAML parser's positions, which count code points, into indexes of a string. Each call
 * continues from the previous position, so that ascending positions take one pass over the text.
 */
final class CodePointOffsets {

    private final String text;
    private int codePoints;
    private int index;

    CodePointOffsets(String text) {
        this.text = text;
    }

    int of(int position) {
        index = text.offsetByCodePoints(index, position - codePoints);
        codePoints = position;
        return index;
    }
}

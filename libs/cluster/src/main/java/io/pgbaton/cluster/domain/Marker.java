package io.pgbaton.cluster.domain;

/**
 * The latest row of {@code pgbaton.epoch} in a node's WAL. Each epoch's primary writes one such
 * row, as an ordinary commit, after its promotion.
 *
 * @param lsn the primary's WAL position when it wrote the row; the row itself lies after that
 *     position
 */
public record Marker(Epoch epoch, String node, Lsn lsn) {

    /** The value for a node whose WAL contains no marker. */
    public static final Marker NONE = new Marker(Epoch.NONE, "", Lsn.ZERO);
}

package io.pgbaton.operator.objects;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sides that a cluster has now.
 *
 * @param inactive the other side of a major upgrade; null if none is in progress
 * @param publisher the primary while the inactive side can replicate only from it; otherwise null
 */
public record Sides(Side active, @Nullable Side inactive, @Nullable String publisher) {

    public static Sides only(Side side) {
        return new Sides(side, null, null);
    }

    public List<Side> all() {
        return Stream.concat(Stream.of(active), Stream.ofNullable(inactive)).toList();
    }

    /** Returns the sides whose objects must not exist. */
    public List<Side> unused() {
        List<String> used = all().stream().map(Side::name).toList();
        return Side.all(active.names(), Side.UNSTATED).stream()
                .filter(side -> !used.contains(side.name()))
                .toList();
    }
}

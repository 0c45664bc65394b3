package io.pgbaton.lab.suite;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a suite into shards of consecutive units, such that the longest shard is as short as
 * possible. Consecutive units share an environment or a lab, which few shards then have to start.
 */
record Shards(List<Unit> units, Durations durations) {

    /** Returns this number of shards. The last ones are empty if they would not shorten the run. */
    List<List<Unit>> split(int count) {
        long tooShort = -1;
        long enough = durations.length(units).toSeconds();
        while (enough - tooShort > 1) {
            long middle = (tooShort + enough) / 2;
            if (fill(middle).size() <= count) {
                enough = middle;
            } else {
                tooShort = middle;
            }
        }
        List<List<Unit>> shards = fill(enough);
        while (shards.size() < count) {
            shards.add(List.of());
        }
        return shards;
    }

    private List<List<Unit>> fill(long mostSeconds) {
        List<List<Unit>> shards = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= units.size(); to++) {
            if (to == units.size()
                    || durations.length(units.subList(from, to + 1)).toSeconds() > mostSeconds) {
                shards.add(units.subList(from, to));
                from = to;
            }
        }
        return shards;
    }
}

package io.pgbaton.lab.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class ShardsPropertyTest {

    @Property(tries = 200)
    void shouldPutEachUnitIntoExactlyOneOfSimilarShards(
            @ForAll @Size(max = 40) List<@IntRange(max = 3000) Integer> seconds,
            @ForAll @IntRange(min = 1, max = 15) int count) {
        // Given
        List<Unit> units = new ArrayList<>();
        Map<String, Long> durations = new HashMap<>();
        for (int duration : seconds) {
            Unit unit = Units.in(Environment.ALONE, "unit" + units.size());
            units.add(unit);
            durations.put(unit.name(), (long) duration);
        }
        Shards shards = new Shards(units, new Durations(durations));

        // When
        List<List<Unit>> split = shards.split(count);

        // Then
        long average = shards.durations().length(units).toSeconds() / count;
        long longestUnit = seconds.stream().max(Integer::compare).orElse(0);
        assertThat(split).hasSize(count);
        assertThat(split.stream().flatMap(List::stream).toList()).isEqualTo(units);
        assertThat(split)
                .allMatch(shard ->
                        shards.durations().length(shard).toSeconds() <= average + longestUnit);
    }
}

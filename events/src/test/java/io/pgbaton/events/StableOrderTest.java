package io.pgbaton.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StableOrderTest {

    record Stored(Map<String, Object> map, Set<String> set) {}

    @Test
    void shouldSortMapsAndSetsThatHaveNoOrder() throws JsonProcessingException {
        // Given: "p" comes before "b" in a HashMap
        Map<String, Object> hashed = new HashMap<>(Map.of("p", Instant.EPOCH, "b", 1));
        hashed.put("absent", null);
        Stored value =
                new Stored(
                        Map.of("e", 1, "d", hashed, "c", 3, "b", 4, "a", 5),
                        Set.of("z", "y", "x", "w", "v"));

        // Then
        assertThat(json(value))
                .isEqualTo(
                        "{'map':{'a':5,'b':4,'c':3,'d':{'b':1,'p':'1970-01-01T00:00:00Z'},'e':1},'set':['v','w','x','y','z']}");
    }

    @Test
    void shouldKeepAnOrderThatHasAMeaning() throws JsonProcessingException {
        // Given
        Map<String, Object> steps = new LinkedHashMap<>();
        steps.put("revoke", 1);
        steps.put("promote", 2);

        // Then
        assertThat(json(new Stored(steps, new LinkedHashSet<>(List.of("z", "a")))))
                .isEqualTo("{'map':{'revoke':1,'promote':2},'set':['z','a']}");
    }

    private static String json(Object value) throws JsonProcessingException {
        return EventCodec.json().writeValueAsString(value).replace('"', '\'');
    }
}

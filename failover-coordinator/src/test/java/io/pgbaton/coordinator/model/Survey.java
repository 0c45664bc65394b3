package io.pgbaton.coordinator.model;

import io.pgbaton.connect.node.Rows;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a simulated server's response to the adoption survey. All grants are reported as present.
 */
final class Survey {

    private static final List<String> COLUMNS =
            List.of(
                    "standby",
                    "system",
                    "version",
                    "timeline",
                    "readonly",
                    "upstream",
                    "schema",
                    "files",
                    "rewindable",
                    "address",
                    "followers");

    private Survey() {}

    static Reply facts(ModelServer.Sent s, long grants) {
        Node node = s.state();
        List<String> columns = new ArrayList<>(COLUMNS);
        List<@Nullable String> values = new ArrayList<>();
        values.add(node.standby ? "t" : "f");
        values.add("7");
        values.add("170011");
        values.add(Integer.toString(node.log.timeline));
        values.add(node.readOnly ? "t" : "f");
        values.add(node.from < 0 ? null : s.world().cluster.name(node.from) + ".invalid:5432");
        values.add("t");
        values.add("t");
        values.add("t");
        values.add(null);
        values.add(null);
        for (int i = 0; i < grants; i++) {
            columns.add("grant" + i);
            values.add("t");
        }
        return new Reply.Answer(new Rows(columns, List.of(values)));
    }
}

package io.pgbaton.connect.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A session that returns scripted results and records the statements that it receives. */
final class ScriptedSession extends FakeSession {

    /**
     * Produces the result of a statement. An exception that it throws is passed on to the caller.
     */
    interface Answer {
        Rows to(String sql) throws NodeException;
    }

    final List<String> log;
    private final Answer answer;

    ScriptedSession(List<String> log, Answer answer) {
        this.log = log;
        this.answer = answer;
    }

    static Rows rows(String... values) {
        return new Rows(
                List.of("value"),
                List.of(values).stream()
                        .map((Function<String, List<@Nullable String>>) ScriptedSession::row)
                        .toList());
    }

    private static List<@Nullable String> row(String value) {
        List<@Nullable String> row = new ArrayList<>();
        row.add(value);
        return row;
    }

    @Override
    public Rows query(String sql, Duration timeout) throws NodeException {
        log.add(sql);
        return answer.to(sql);
    }

    @Override
    public void close() {
        throw new AssertionError("a control session never closes in good order: that may block");
    }
}

package io.pgbaton.lab.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.chaos.history.History;
import io.pgbaton.lab.chaos.history.HistoryJudge;
import io.pgbaton.lab.chaos.history.HistoryJudgement;
import io.pgbaton.lab.chaos.history.Route;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

/**
 * Test clients that append to lists through PgBouncer, and whose history is checked by {@link
 * HistoryJudge} at the end.
 */
public final class JudgedClients implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int CLIENTS = 4;
    private static final int ANSWERS = 10;
    private static final int LISTS = 10_000;

    private final Lab lab;
    private final int firstList;
    private final History history;
    private final AppendClients clients;

    private JudgedClients(Lab lab, int firstList) {
        this.lab = lab;
        this.firstList = firstList;
        this.history =
                new History(lab.run().folder().resolve("judged-%d.jsonl.gz".formatted(firstList)));
        this.clients = new AppendClients(history, firstList);
    }

    /** Creates the table that the clients use. */
    public static void prepare(Lab lab) throws SQLException {
        try (Connection connection = connect(lab)) {
            Lists.makeTable(connection);
        }
    }

    /**
     * Starts the clients. Their table must already exist.
     *
     * @param turn the number of client groups that used the table before; each group has its own
     *     lists
     */
    public static JudgedClients start(Lab lab, int turn) {
        JudgedClients judged = new JudgedClients(lab, turn * LISTS);
        judged.clients.start(Route.POOL, () -> connect(lab), CLIENTS);
        judged.awaitService();
        return judged;
    }

    /** Waits until every client receives responses again. */
    public void awaitService() {
        clients.awaitAnswers(ANSWERS, TIMEOUT);
    }

    /**
     * Stops the clients, and asserts that the current primary has every acknowledged write, in the
     * order that the clients observed.
     */
    public HistoryJudgement judge() throws SQLException {
        clients.stop();
        try (Connection connection = connect(lab)) {
            HistoryJudgement judgement =
                    HistoryJudge.judge(
                            history.operations(),
                            Lists.between(connection, firstList, firstList + LISTS));
            assertThat(judgement.violations()).isEmpty();
            return judgement;
        }
    }

    @Override
    public void close() {
        clients.close();
        history.close();
    }

    private static Connection connect(Lab lab) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("socketTimeout", "60");
        return lab.pgbouncer().connect(properties);
    }
}

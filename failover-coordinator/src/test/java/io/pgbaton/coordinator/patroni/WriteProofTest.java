package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.patroni.WriteProof.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WriteProofTest {

    private static final NodeAddress PG2 = new NodeAddress("pg2", "10.0.0.2", 5432);

    /** The error with which a login fails, or null if logins succeed. */
    private @Nullable NodeException refusal;

    /** The WAL segment that the server is writing, or null if it does not accept writes. */
    private @Nullable String segment;

    private final WriteProof proof =
            new WriteProof(
                    (address, login, timeout) -> dial(),
                    new ClusterSpec.Role("m", Path.of("/nowhere/m")));

    @Test
    void shouldReportTheTimelineOfANodeThatAcceptsWrites() {
        // Given
        segment = "0000001F0000000000000003";

        // When
        Answer answer = proof.check(PG2);

        // Then
        assertThat(answer).isEqualTo(new Answer.Writes(31));
    }

    @Test
    void shouldReportThatANodeAcceptsNoWrites() {
        // When
        Answer answer = proof.check(PG2);

        // Then
        assertThat(why(answer)).startsWith("pg2 is Patroni's leader, but accepts no writes");
    }

    @Test
    void shouldReportTheServersErrorIfItRejectsConnections() {
        // Given
        refusal =
                new NodeException(
                        NodeException.Kind.REJECTED,
                        "28P01",
                        "password authentication failed for user \"m\"");

        // When
        Answer answer = proof.check(PG2);

        // Then
        assertThat(why(answer))
                .contains("rejects the login of m: password authentication failed for user \"m\"")
                .contains("pg_hba.conf");
    }

    @Test
    void shouldReportThatANodeDoesNotRespond() {
        // Given
        refusal = new NodeException(NodeException.Kind.SILENT, null, "nothing within 1000 ms");

        // When
        Answer answer = proof.check(PG2);

        // Then
        assertThat(why(answer)).contains("does not respond: nothing within 1000 ms");
    }

    private static String why(Answer answer) {
        return answer instanceof Answer.Unproven(String why) ? why : "it is proven";
    }

    private Session dial() throws NodeException {
        NodeException refused = refusal;
        if (refused != null) {
            throw refused;
        }
        return new Answering();
    }

    private final class Answering extends FakeSession {

        @Override
        public Rows query(String sql, Duration timeout) {
            List<@Nullable String> row = new ArrayList<>();
            row.add(segment);
            return new Rows(List.of("case"), List.of(row));
        }
    }
}

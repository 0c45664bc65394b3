package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.readiness.LoginAttempt.Result;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationLoginsTest {

    private static final String AT = "connection to server at \"10.0.0.2\", port 5432 failed: ";

    private final ClusterSpec spec = ClusterFiles.orders("pg%d", "10.0.0.%d", "");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    FATAL:  password authentication failed for user "r" | the role's current password
                    fe_sendauth: no password supplied | mode 0600
                    FATAL:  pg_hba.conf rejects replication connection | correct pg_hba.conf
                    FATAL:  number of requested standby connections exceeds "max_wal_senders" | raise max_wal_senders
                    SSL error: sslv3 alert certificate expired | check the certificates
                    No route to host | the network
                    """)
    void shouldBlockANodeThatAnotherCannotLogInTo(String error, String remedy) {
        // When
        Readiness found =
                found(
                        Readiness.NO_PROBLEMS,
                        toPg2("pg1", Result.SUCCEEDED, ""),
                        toPg2("pg3", Result.FAILED, AT + error));

        // Then
        assertThat(found.promotionBlockers("pg2"))
                .get()
                .asString()
                .startsWith("pg3 cannot log in to this node as the replication role r (")
                .contains(remedy)
                .doesNotContain("connection to server");
        assertThat(found.promotionBlockers("pg3")).isEmpty();
    }

    @Test
    void shouldOnlyWarnIfJustTheRewindWouldFail() {
        // When
        Readiness found =
                found(
                        Readiness.NO_PROBLEMS,
                        toPg2("pg1", Result.NO_REWIND, AT + "fe_sendauth: no password supplied"));

        // Then
        assertThat(found.isCritical()).isFalse();
        assertThat(found.messages()).singleElement().asString().contains("pg_rewind");
    }

    @Test
    void shouldReportAnUntestedLoginAsUnknownAndRaiseNoAlert() {
        // When
        Readiness found =
                found(
                        Readiness.NO_PROBLEMS,
                        toPg2("pg1", Result.SUCCEEDED, ""),
                        toPg2("pg3", Result.UNTESTED, "dblink is missing"));

        // Then
        assertThat(found.defects()).isEmpty();
        assertThat(found.unknown().get("pg2"))
                .endsWith("log in to it as r, because dblink is missing");
    }

    @Test
    void shouldResolveAnUnknownHbaResultOnlyOnceEveryNodeHasLoggedIn() {
        // Given
        Readiness open = new Readiness(List.of(), new TreeMap<>(Map.of("pg2", "samenet")));
        LoginAttempt one = toPg2("pg1", Result.SUCCEEDED, "");

        // Then
        assertThat(found(open, one).unknown()).containsKey("pg2");
        assertThat(found(open, one, toPg2("pg3", Result.SUCCEEDED, "")).unknown()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 1, pg1", "3, 1, pg1", "3, 2, the other nodes", "4, 2, 'pg1, pg3'"})
    void shouldNameTheFailingNodesUnlessAllOfSeveralFail(int size, int failing, String named) {
        // Given
        List<LoginAttempt> attempts =
                List.of(
                                toPg2("pg1", Result.FAILED, "timeout"),
                                toPg2("pg3", Result.FAILED, "timeout"))
                        .subList(0, failing);

        // When
        Readiness found =
                new ReplicationLogins(attempts)
                        .addTo(
                                Readiness.NO_PROBLEMS,
                                ClusterFiles.orders(size, "pg%d", "10.0.0.%d", ""));

        // Then
        assertThat(found.messages())
                .singleElement()
                .asString()
                .startsWith("pg2: " + named + " cannot");
    }

    @Test
    void shouldQuoteTheErrorOfLibpqOnceAndWithoutAddressOrHints() {
        // Given
        String error = AT + "FATAL:  access denied\n";
        String detail =
                error
                        + "password retrieved from file \"/nowhere/r\"\n"
                        + error
                        + "\tIs the server running?";

        // Then
        assertThat(toPg2("pg1", Result.FAILED, detail).failure(spec.credentials().replication()))
                .contains("pg2", "(access denied)");
    }

    private Readiness found(Readiness before, LoginAttempt... attempts) {
        return new ReplicationLogins(List.of(attempts)).addTo(before, spec);
    }

    private static LoginAttempt toPg2(String from, Result result, String detail) {
        return new LoginAttempt(from, "pg2", result, detail);
    }
}

package io.pgbaton.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.host.Program;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the error explanations with output from pgBackRest 2.55.1 and SeaweedFS 4.18. */
class PgBackRestErrorsTest {

    private static final Instant NOW = Instant.parse("2026-12-23T07:12:28Z");

    private static final String HEAD =
            """
            2026-12-23 07:12:28.476 P00  ERROR: [039]: HTTP request failed with 403 (Forbidden):
                                                *** Path/Query ***:
                                                HEAD /backups/orders/archive/orders/archive.info
                                                *** Request Headers ***:
                                                authorization: <redacted>
                                                content-length: 0
                                                host: 127.0.0.95
                                                x-amz-date: <redacted>
                                                *** Response Headers ***:
                                                content-length: 353
                                                content-type: application/xml
                                                date: Wed, 23 Dec 2026 07:12:28 GMT
                                                server: SeaweedFS 30GB 4.18
            """;

    private static final String GET =
            """
            2026-12-23 07:12:28.528 P00   WARN: option 'repo1-retention-full' is not set for 'repo1-retention-full-type=count', the repository may run out of space
                                                HINT: to retain full backups indefinitely (without warning), set option 'repo1-retention-full' to the maximum.
            2026-12-23 07:12:28.557 P00  ERROR: [039]: unable to load info file '/orders/backup/orders/backup.info' or '/orders/backup/orders/backup.info.copy':
                                                ProtocolError: HTTP request failed with 403 (Forbidden):
                                                *** Path/Query ***:
                                                GET /backups/orders/backup/orders/backup.info
                                                *** Request Headers ***:
                                                authorization: <redacted>
                                                host: 127.0.0.95
                                                *** Response Headers ***:
                                                date: Wed, 23 Dec 2026 07:12:28 GMT
                                                *** Response Content ***:
                                                <?xml version="1.0" encoding="UTF-8"?>
                                                <Error><Code>%s</Code><Message>%s</Message><Resource>/backups/orders/backup/orders/backup.info</Resource><RequestId>18F3D0859D45C5203A5FC169</RequestId><Key>orders/backup/orders/backup.info</Key><BucketName>backups</BucketName></Error>
                                                HINT: backup.info cannot be opened and is required to perform a backup.
                                                HINT: has a stanza-create been performed?
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    InvalidAccessKeyId    | The access key ID you provided does not exist in our records. | does not recognize the access key
                    SignatureDoesNotMatch | The request signature we calculated does not match the signature you provided. | the secret does not match the access key
                    AccessDenied          | Access Denied. | denies access to the bucket
                    RequestTimeTooSkewed  | The difference between the request time and the server&#39;s time is too large. | the clock of this host is wrong
                    """)
    void shouldExplainWhatAServerRejects(String code, String message, String words) {
        // When
        String why = why(39, GET.formatted(code, message));

        // Then
        assertThat(why)
                .startsWith("127.0.0.95 ")
                .contains(words)
                .contains("(pgBackRest error 039: HTTP request failed with 403 (Forbidden) " + code)
                .contains(message.replace("&#39;", "'"))
                .doesNotContain("<", "HINT", "\n");
    }

    @Test
    void shouldPointToTheAccessKeyIfTheServerReturnsOnlyForbidden() {
        assertThat(why(39, HEAD))
                .isEqualTo(
                        "127.0.0.95 rejects the access key, which has expired, was revoked, is wrong, or has"
                                + " no access to the bucket; set a valid key in pgbackrest.conf (repo-s3-key,"
                                + " repo-s3-key-secret), on this host and on the nodes"
                                + " (pgBackRest error 039: HTTP request failed with 403 (Forbidden))");
    }

    @Test
    void shouldDetectClockSkewFromTheServersTime() {
        // When
        String why =
                PgBackRestErrors.failureReason(
                        new Program.Result(39, HEAD), NOW.plusSeconds(20 * 60));

        // Then
        assertThat(why).contains("the clock of this host is wrong").doesNotContain("repo-s3-key");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    95 | unable to verify certificate presented by '127.0.0.95:443': [20] unable to get local issuer certificate | repo-storage-ca-file
                    95 | unable to find hostname 'localhost' in certificate common name or subject alternative names | the certificate of localhost is for another host name
                    49 | unable to connect to '127.0.0.96:443': [111] Connection refused | 127.0.0.96:443 is unreachable
                    49 | timeout connecting to '127.0.0.97:443' | 127.0.0.97:443 is unreachable
                    42 | timeout after 3000ms waiting for read from '127.0.0.95:443' | 127.0.0.95:443 is unreachable
                    49 | unable to get address for 's3.eu-nowhere.example': [-3] Temporary failure in name resolution | cannot resolve the host name s3.eu-nowhere.example
                    82 | WAL segment 000000010000000000000009 was not archived before the 60000ms timeout | whether the repository is full
                    103 | unable to find a valid repository | whether it is reachable
                    """)
    void shouldExplainWhyAServerIsUnreachable(int number, String cause, String words) {
        // Given
        String output =
                """
                2026-12-23 07:23:24.314 P00  ERROR: [%03d]: %s
                                                        [HostConnectError] on 6 retries from 105-2001ms: %2$s
                """
                        .formatted(number, cause);

        // When
        String why = why(number, output);

        // Then
        assertThat(why)
                .contains(words)
                .endsWith("(pgBackRest error %03d: %s)".formatted(number, cause))
                .doesNotContain("retries");
    }

    @Test
    void shouldReportThatAServerMayBeOutOfSpace() {
        // Given
        String output =
                """
                2026-12-23 07:29:18.827 P00  ERROR: [104]: archive-push command encountered error(s):
                                                    repo1: [ServiceError] [500] Internal Server Error
                                                        [ServiceError] on 5 retries from 201-2003ms: [500] Internal Server Error
                """;

        // Then
        assertThat(why(104, output))
                .isEqualTo(
                        "the repository's server returned [500] Internal Server Error; check its free"
                                + " space and its log (pgBackRest error 104: [ServiceError] [500] Internal"
                                + " Server Error)");
    }

    /** {@code pgbackrest info} reports errors inside its output, and still exits with 0. */
    @Test
    void shouldReadAnErrorEmbeddedInTheOutput() {
        // Given
        String error =
                """
                [ProtocolError] HTTP request failed with 403 (Forbidden):
                *** Path/Query ***:
                GET /backups/?delimiter=%2F&list-type=2&prefix=orders%2Fbackup%2F
                *** Request Headers ***:
                authorization: <redacted>
                host: 127.0.0.95
                *** Response Headers ***:
                content-length: 274
                *** Response Content ***:
                <?xml version="1.0" encoding="UTF-8"?>
                <Error><Code>InvalidAccessKeyId</Code><Message>The access key ID you provided does not exist in our records.</Message><Resource>/backups/</Resource><RequestId>18F3D0858C5DD3E12934F011</RequestId><BucketName>backups</BucketName></Error>\
                """;

        // Then
        assertThat(PgBackRestErrors.explainError(error))
                .startsWith("127.0.0.95 does not recognize the access key")
                .endsWith(
                        "(pgBackRest: HTTP request failed with 403 (Forbidden) InvalidAccessKeyId: The"
                                + " access key ID you provided does not exist in our records.)");
    }

    @Test
    void shouldKeepOtherErrorsWithTheirHintsInOneLine() {
        // Given
        String output =
                """
                2026-12-23 07:29:16.572 P00   WARN: unable to check pg1: [HostConnectError] timeout connecting to '127.0.0.11:8432'
                2026-12-23 07:29:16.572 P00  ERROR: [056]: unable to find primary cluster - cannot proceed
                                                    HINT: are all available clusters in recovery?
                """;

        // Then
        assertThat(why(56, output))
                .isEqualTo(
                        "[HostConnectError] timeout connecting to '127.0.0.11:8432'; unable to find primary"
                                + " cluster - cannot proceed HINT: are all available clusters in recovery?"
                                + " (pgBackRest error 056)");
    }

    private static String why(int status, String output) {
        return PgBackRestErrors.failureReason(new Program.Result(status, output), NOW);
    }
}

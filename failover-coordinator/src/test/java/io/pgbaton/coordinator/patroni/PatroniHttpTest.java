package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.connect.http.RudeServer;
import io.pgbaton.coordinator.patroni.PatroniApi.Answer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpConnectTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PatroniHttpTest {

    private static final ServerAddress API =
            ServerAddress.parseHttp("http://10.0.0.1:8008/patroni");

    /**
     * Without a connection the request was certainly not sent, so clients need not wait for a
     * switchover.
     */
    @Test
    void shouldKnowThatNoRequestWasSentWithoutAConnection() {
        // When
        Answer refused = PatroniHttp.classifyFailure(API, new ConnectException());
        Answer dropped =
                PatroniHttp.classifyFailure(
                        API, new HttpConnectTimeoutException("HTTP connect timed out"));

        // Then
        assertThat(refused).isInstanceOf(Answer.Refused.class);
        assertThat(dropped)
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        answer -> assertThat(answer.why()).contains("firewall"));
    }

    /** Clients are paused during the request, and Patroni may already have accepted it. */
    @ParameterizedTest
    @EnumSource
    void shouldNotWaitForAMemberThatDiesDuringItsResponse(RudeServer.Manner manner)
            throws IOException {
        try (RudeServer member = new RudeServer(manner)) {
            // When
            Answer answer =
                    new PatroniHttp(TlsFiles.NONE, Duration.ofMillis(500))
                            .switchover(
                                    ServerAddress.parseHttp(member.address()), null, "pg1", "pg2");

            // Then
            assertThat(answer).isInstanceOf(Answer.Unknown.class);
        }
    }

    @Test
    void shouldDetectWhetherAMemberRespondsAtAll() throws IOException {
        // Given
        HttpServer member =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.start();
        PatroniHttp http = new PatroniHttp(TlsFiles.NONE);
        ServerAddress api = ServerAddress.parseHttp("127.0.0.1:" + member.getAddress().getPort());
        // The check has a fixed timeout, which can expire on a busy machine.
        await().until(() -> http.isReachable(api));

        // When
        member.stop(0);

        // Then
        assertThat(http.isReachable(api)).isFalse();
    }

    /** The response texts are those that Patroni sends. */
    @ParameterizedTest
    @CsvSource({
        "401, not authenticated,           correct spec.patroni.api",
        "403, Access is denied,            restapi.allowlist",
        "403, client certificate required, set spec.patroni.certificate and key"
    })
    void shouldDistinguishAWrongLoginFromOtherAccessErrors(int status, String output, String advice)
            throws IOException {
        // Given
        HttpServer member =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.createContext(
                "/switchover",
                exchange -> {
                    exchange.sendResponseHeaders(status, output.length());
                    exchange.getResponseBody().write(output.getBytes(StandardCharsets.US_ASCII));
                    exchange.close();
                });
        member.start();
        ServerAddress api =
                ServerAddress.parseHttp("127.0.0.1:" + member.getAddress().getPort() + "/patroni");
        PatroniHttp http = new PatroniHttp(TlsFiles.NONE);
        await().until(() -> http.isReachable(api));

        // When
        Answer answer = http.switchover(api, null, "pg1", "pg2");
        member.stop(0);

        // Then
        assertThat(answer)
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        refused -> assertThat(refused.why()).contains(output).contains(advice));
    }
}

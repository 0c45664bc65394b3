package io.pgbaton.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.gateway.domain.Alerts;
import io.pgbaton.gateway.domain.Message;
import io.pgbaton.gateway.webhook.Post.Answer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HttpPostTest {

    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final String OLD = "whsec_C2FVsBQIhrscChlQIMV+b5sSYspob7oDbGc9IgoT2Vo=";
    private static final Message MESSAGE =
            new Message(
                    "orders/disk-full/pg1",
                    Alerts.alert("disk-full", "critical", Alerts.NOON),
                    false);

    private record Request(String path, Map<String, List<String>> headers, String body) {}

    @FunctionalInterface
    private interface Behaviour {
        void answer(HttpExchange exchange) throws IOException, InterruptedException;
    }

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir Path directory;

    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final CountDownLatch over = new CountDownLatch(1);
    private final HttpPost post =
            new HttpPost(InstantSource.system(), TIMEOUT, Map.of(), "https://pgbaton.example.org/");
    private volatile Behaviour behaviour = exchange -> exchange.sendResponseHeaders(204, -1);
    private HttpServer server;
    private ReceiverSpec receiver;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/hooks/T0PSECRET";
        receiver = Alerts.receiver(file("url", url), file("secret", SECRET));
    }

    @AfterEach
    void stop() {
        over.countDown();
        post.close();
        server.stop(0);
    }

    @Test
    void shouldSendACloudEventThatTheReceiversLibraryVerifies() throws Exception {
        // Given
        ReceiverSpec rotating =
                new ReceiverSpec(
                        "on-call",
                        ReceiverSpec.Format.CLOUDEVENTS,
                        receiver.urlFile(),
                        receiver.secretFile(),
                        file("old", OLD),
                        List.of());

        // When
        Answer answer = post.send(rotating, MESSAGE);

        // Then
        assertThat(answer).isInstanceOf(Answer.Accepted.class);
        Request request = requests.take();
        new Webhook(SECRET).verify(request.body(), request.headers());
        new Webhook(OLD).verify(request.body(), request.headers());
        assertThat(request.headers().get("content-type"))
                .containsExactly("application/cloudevents+json; charset=utf-8");
        assertThat(request.body())
                .contains("\"type\":\"io.pgbaton.alert.opened\"")
                .contains("\"id\":\"" + MESSAGE.id() + "\"")
                .contains("\"text\":\"pg1 <needs> you & me\"");
    }

    @Test
    void shouldEscapeForSlackWhatUsersTyped() throws Exception {
        // Given
        ReceiverSpec slack =
                new ReceiverSpec(
                        "chat",
                        ReceiverSpec.Format.SLACK,
                        receiver.urlFile(),
                        null,
                        null,
                        List.of());

        // When
        post.send(slack, MESSAGE);

        // Then
        assertThat(requests.take().body())
                .contains("critical: orders pg1: pg1 &lt;needs&gt; you &amp; me")
                .contains("https://pgbaton.example.org/docs/reference/alerts.md#disk-full)")
                .contains("\"mrkdwn\":false");
    }

    /** In PagerDuty's Events API v2, the same dedup_key makes both events refer to one incident. */
    @Test
    void shouldOpenAndResolveAnIncidentOfPagerDuty() throws Exception {
        // Given
        ReceiverSpec pager =
                new ReceiverSpec(
                        "pager",
                        ReceiverSpec.Format.PAGERDUTY,
                        receiver.urlFile(),
                        file("key", "R0UT1NGKEY\n"),
                        null,
                        List.of());

        // When
        post.send(pager, MESSAGE);
        post.send(pager, new Message(MESSAGE.path(), MESSAGE.alert(), true));

        // Then
        assertThat(requests.take().body())
                .contains("\"routing_key\":\"R0UT1NGKEY\"")
                .contains("\"event_action\":\"trigger\"")
                .contains("\"dedup_key\":\"pgbaton/orders/disk-full/pg1\"")
                .contains("\"summary\":\"orders: pg1 <needs> you & me\"")
                .contains("\"severity\":\"critical\"")
                .contains(
                        "\"href\":\"https://pgbaton.example.org/docs/reference/alerts.md#disk-full\"");
        assertThat(requests.take().body())
                .contains("\"event_action\":\"resolve\"")
                .contains("\"dedup_key\":\"pgbaton/orders/disk-full/pg1\"");
    }

    @Test
    void shouldSendAlertmanagerAlertsToItsApi() throws Exception {
        // Given
        String page = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
        ReceiverSpec alertmanager =
                new ReceiverSpec(
                        "am",
                        ReceiverSpec.Format.ALERTMANAGER,
                        file("page", page),
                        null,
                        null,
                        List.of());

        // When
        post.send(alertmanager, MESSAGE);

        // Then
        Request request = requests.take();
        assertThat(request.path()).isEqualTo("/api/v2/alerts");
        assertThat(request.body())
                .startsWith("[{")
                .contains("\"alertname\":\"disk-full\"")
                .contains("\"startsAt\":\"2026-12-20T12:00:00Z\"")
                .contains("\"endsAt\":");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "302 | a redirect, which is not followed",
                "401 | and the receiver's secret",
                "404 | check the URL in",
                "407 | the proxy for 127.0.0.1 rejected the gateway's credentials",
                "429 | it is busy",
                "503 | check the receiver",
            })
    void shouldReportTheErrorWithoutRevealingTheUrl(int status, String advice) {
        // Given
        behaviour =
                exchange -> {
                    exchange.getResponseHeaders().add("Location", "/elsewhere");
                    exchange.sendResponseHeaders(status, -1);
                };

        // When
        Answer answer = post.send(receiver, MESSAGE);

        // Then
        assertThat(answer).isInstanceOf(Answer.Failed.class);
        assertThat(((Answer.Failed) answer).why())
                .contains("HTTP status " + status)
                .contains(advice)
                .doesNotContain("T0PSECRET");
        assertThat(requests).extracting(Request::path).containsExactly("/hooks/T0PSECRET");
    }

    @Test
    void shouldDistinguishARejectedMessageFromADeadReceiver() {
        // Given
        behaviour = exchange -> exchange.sendResponseHeaders(400, -1);

        // When
        Answer answer = post.send(receiver, MESSAGE);

        // Then
        assertThat(answer).isInstanceOf(Answer.Refused.class);
    }

    @Test
    void shouldSendNothingMoreToAReceiverThatIsGone() throws IOException {
        // Given
        behaviour = exchange -> exchange.sendResponseHeaders(410, -1);
        post.send(receiver, MESSAGE);

        // When
        Answer again = post.send(receiver, MESSAGE);
        int asked = requests.size();
        file("url", "http://127.0.0.1:" + server.getAddress().getPort() + "/hooks/another");
        post.send(receiver, MESSAGE);

        // Then
        assertThat(((Answer.Failed) again).why())
                .contains("no longer accepts messages")
                .contains("pgbaton receivers remove on-call");
        assertThat(asked).isEqualTo(1);
        assertThat(requests).hasSize(2);
    }

    /** Slack returns status 410 while a channel is archived, and a channel can be unarchived. */
    @ParameterizedTest
    @EnumSource(names = {"SLACK", "ALERTMANAGER"})
    void shouldKeepSendingAfter410IfTheFormatDoesNotTreatItAsPermanent(ReceiverSpec.Format format) {
        // Given
        ReceiverSpec chat =
                new ReceiverSpec("chat", format, receiver.urlFile(), null, null, List.of());
        behaviour = exchange -> exchange.sendResponseHeaders(410, -1);
        Answer archived = post.send(chat, MESSAGE);

        // When
        behaviour = exchange -> exchange.sendResponseHeaders(200, -1);
        Answer again = post.send(chat, MESSAGE);

        // Then
        assertThat(((Answer.Failed) archived).why()).contains("channel is archived");
        assertThat(again).isInstanceOf(Answer.Accepted.class);
    }

    /** A test alert must report the receiver's current response, not the cached status 410. */
    @Test
    void shouldSendATestAlertEvenToAReceiverThatIsGone() {
        // Given
        behaviour = exchange -> exchange.sendResponseHeaders(410, -1);
        post.send(receiver, MESSAGE);
        behaviour = exchange -> exchange.sendResponseHeaders(204, -1);

        // When
        Answer tested =
                post.send(
                        receiver,
                        new Message(
                                "orders/test/on-call",
                                Alerts.alert("test", "warning", Alerts.NOON),
                                false));
        Answer next = post.send(receiver, MESSAGE);

        // Then
        assertThat(List.of(tested, next)).hasOnlyElementsOfType(Answer.Accepted.class);
    }

    @ParameterizedTest
    @CsvSource({"120, 120", "1000000, 3600", "soon, 0"})
    void shouldWaitForAsLongAsTheReceiverRequests(String asked, int seconds) {
        // Given
        behaviour =
                exchange -> {
                    exchange.getResponseHeaders().add("Retry-After", asked);
                    exchange.sendResponseHeaders(429, -1);
                };

        // When
        Answer answer = post.send(receiver, MESSAGE);

        // Then
        assertThat(((Answer.Failed) answer).pause()).isEqualTo(Duration.ofSeconds(seconds));
    }

    @Test
    void shouldGoThroughTheProxyWithItsPassword() throws Exception {
        // Given
        ReceiverSpec outside =
                Alerts.receiver(
                        file("outside", "http://hooks.example.org/T0PSECRET"),
                        directory.resolve("secret"));
        String proxy = "http://CORP%5Cann:p%40ss%@127.0.0.1:" + server.getAddress().getPort();

        // When
        Answer answer;
        try (HttpPost through = throughProxy("http_proxy", proxy)) {
            answer = through.send(outside, MESSAGE);
        }

        // Then
        assertThat(answer).isInstanceOf(Answer.Accepted.class);
        assertThat(requests.take().headers())
                .containsEntry("Host", List.of("hooks.example.org"))
                .containsEntry("Proxy-authorization", List.of("Basic Q09SUFxhbm46cEBzcyU="));
    }

    /**
     * By default, Java's HTTP client does not send a proxy password when it opens an HTTPS tunnel.
     */
    @Test
    void shouldSendTheProxyPasswordWhenOpeningAnHttpsTunnel() throws Exception {
        // Given
        ReceiverSpec outside =
                Alerts.receiver(
                        file("outside", "https://hooks.example.org/T0PSECRET"),
                        directory.resolve("secret"));
        try (ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String address = "http://ann:sesame@127.0.0.1:" + proxy.getLocalPort();
            CompletableFuture<List<String>> head = new CompletableFuture<>();
            Thread.ofVirtual().start(() -> head.complete(refuseTunnel(proxy)));

            // When
            try (HttpPost through = throughProxy("https_proxy", address)) {
                through.send(outside, MESSAGE);
            }

            // Then
            assertThat(head.join())
                    .contains("CONNECT hooks.example.org:443 HTTP/1.1")
                    .contains("Proxy-Authorization: Basic YW5uOnNlc2FtZQ==");
        }
    }

    private static HttpPost throughProxy(String name, String address) {
        return new HttpPost(InstantSource.system(), TIMEOUT, Map.of(name, address), null);
    }

    /** Refuses the first request to the proxy, and returns its request line and headers. */
    private static List<String> refuseTunnel(ServerSocket proxy) {
        try (Socket client = proxy.accept();
                BufferedReader in =
                        new BufferedReader(
                                new InputStreamReader(
                                        client.getInputStream(), StandardCharsets.US_ASCII))) {
            List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
            client.getOutputStream()
                    .write(
                            "HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            return head;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldTimeOutOnAReceiverThatHangs() {
        // Given
        behaviour = exchange -> over.await();
        HttpPost impatient =
                new HttpPost(InstantSource.system(), Duration.ofSeconds(2), Map.of(), null);
        Answer timedOut =
                new Answer.Failed("127.0.0.1 did not respond within 2 s; check the receiver");

        // When, Then: on a busy machine, the connection of the first attempt can time out instead
        await().untilAsserted(
                        () -> assertThat(impatient.send(receiver, MESSAGE)).isEqualTo(timedOut));
    }

    @Test
    void shouldNotReadAnEndlessResponse() {
        // Given
        behaviour =
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    byte[] much = new byte[65_536];
                    while (over.getCount() > 0) {
                        exchange.getResponseBody().write(much);
                    }
                };

        // When
        Answer answer = post.send(receiver, MESSAGE);

        // Then
        assertThat(answer).isInstanceOf(Answer.Accepted.class);
    }

    @Test
    void shouldReportWhichFileIsWrong() throws IOException {
        // Given
        ReceiverSpec lost = Alerts.receiver(directory.resolve("none"), directory.resolve("secret"));
        ReceiverSpec noUrl =
                Alerts.receiver(file("words", "call ann"), directory.resolve("secret"));
        ReceiverSpec noSecret =
                Alerts.receiver(
                        Objects.requireNonNull(receiver.urlFile()), file("bad", "whsec_%%%"));

        // When
        List<String> output =
                List.of(lost, noUrl, noSecret).stream()
                        .map(wrong -> ((Answer.Failed) post.send(wrong, MESSAGE)).why())
                        .toList();

        // Then
        assertThat(output.get(0)).contains("none: does not exist; put the URL in this file");
        assertThat(output.get(1)).contains("words has no URL").doesNotContain("ann");
        assertThat(output.get(2)).contains("bad does not contain a valid Standard Webhooks secret");
    }

    @Test
    void shouldReportThatNothingIsListening() {
        // Given
        server.stop(0);

        // When
        Answer answer = post.send(receiver, MESSAGE);

        // Then
        assertThat(((Answer.Failed) answer).why()).contains("127.0.0.1 refuses connections");
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        Map<String, List<String>> headers = new java.util.TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(exchange.getRequestHeaders());
        requests.add(new Request(exchange.getRequestURI().getPath(), headers, body));
        try (exchange) {
            behaviour.answer(exchange);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Path file(String name, String line) throws IOException {
        Path file = directory.resolve(name);
        Files.writeString(file, line + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
}

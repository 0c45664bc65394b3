package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.connect.http.BoundedHttp;
import io.pgbaton.gateway.domain.Message;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Posts notifications by HTTP, through the proxies that the environment variables specify. Only the
 * response's status and headers are read, so that no body can block the gateway. A receiver's URL
 * is a secret, so error messages contain only its host.
 */
public final class HttpPost implements Post, AutoCloseable {

    private static final int GONE = 410;

    private final Proxies proxies;
    private final BoundedHttp http;
    private final InstantSource clock;
    private final Duration timeout;
    private final @Nullable String page;

    /** The URLs that responded with status 410 (Gone), to which no more alerts are sent. */
    private final Set<ServerAddress> gone = ConcurrentHashMap.newKeySet();

    /**
     * @param timeout how long a receiver may take to respond
     * @param environment the environment variables that specify the proxies
     * @param page the public URL of the gateway's web page; null if it is not configured
     */
    public HttpPost(
            InstantSource clock,
            Duration timeout,
            Map<String, String> environment,
            @Nullable String page) {
        this.clock = clock;
        this.page = page;
        this.timeout = timeout;
        this.proxies = new Proxies(environment);
        this.http = new BoundedHttp(TlsFiles.NONE.context(), timeout.dividedBy(2), proxies);
    }

    @Override
    public Answer send(ReceiverSpec receiver, Message message) {
        try {
            ServerAddress url = url(receiver);
            return gone.contains(url) && !message.testAlert()
                    ? goneFailure(url, receiver)
                    : post(
                            receiver,
                            url,
                            WebhookRequest.of(receiver, message, clock.instant(), page));
        } catch (UnusablePasswordFile | IllegalArgumentException e) {
            return new Answer.Failed(String.valueOf(e.getMessage()));
        }
    }

    private Answer post(ReceiverSpec receiver, ServerAddress url, WebhookRequest webhook) {
        CompletableFuture<HttpResponse<Void>> answer =
                http.send(
                        url,
                        request -> request(request, webhook, url),
                        status -> new DiscardingBodySubscriber(),
                        timeout);
        try {
            return judged(answer.get(), url, receiver);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            return new Answer.Failed(why(cause == null ? e : cause, url.host(), receiver));
        } catch (InterruptedException e) {
            answer.cancel(true);
            Thread.currentThread().interrupt();
            return new Answer.Failed("the gateway is shutting down");
        }
    }

    private HttpRequest.Builder request(
            HttpRequest.Builder request, WebhookRequest webhook, ServerAddress url) {
        request.header("User-Agent", "pgbaton")
                .POST(HttpRequest.BodyPublishers.ofString(webhook.body()));
        webhook.headers().forEach(request::header);
        @Nullable String login = proxies.authorization(url.uri(url.host()));
        return login == null ? request : request.header("Proxy-Authorization", login);
    }

    private static ServerAddress url(ReceiverSpec receiver) {
        Path file = receiver.urlFile();
        String written =
                file == null ? PagerDutyEvent.ADDRESS : PasswordFile.read(file, "URL").strip();
        if (receiver.format() == ReceiverSpec.Format.ALERTMANAGER && !written.contains("/api/")) {
            written = written.replaceFirst("/+$", "") + AlertmanagerAlert.PATH;
        }
        try {
            ServerAddress url = ServerAddress.parse(written);
            URI whole = url.uri(url.host());
            if (whole.getScheme().equals("https") || whole.getScheme().equals("http")) {
                return url;
            }
        } catch (IllegalArgumentException e) {
            // Discard the exception, because its message may contain the secret URL.
        }
        throw new IllegalArgumentException(
                urlSource(receiver)
                        + " has no URL in its first line; enter one that begins with https:// or http://");
    }

    /**
     * Returns the file that contains the receiver's URL or, if there is none, the name of the key
     * that sets it.
     */
    private static String urlSource(ReceiverSpec receiver) {
        Path file = receiver.urlFile();
        return file == null ? "urlFile" : file.toString();
    }

    private Answer goneFailure(ServerAddress url, ReceiverSpec receiver) {
        return new Answer.Failed(
                "%s no longer accepts messages (HTTP status %d), so none are sent; put another URL in %s, or run: pgbaton receivers remove %s"
                        .formatted(url.host(), GONE, urlSource(receiver), receiver.name()));
    }

    private Answer judged(HttpResponse<Void> response, ServerAddress url, ReceiverSpec receiver) {
        // Status 410 is permanent only in Standard Webhooks. Slack returns it while a channel is
        // archived.
        boolean forEver = receiver.format() == ReceiverSpec.Format.CLOUDEVENTS;
        if (forEver && response.statusCode() == GONE) {
            gone.add(url);
            return goneFailure(url, receiver);
        }
        gone.remove(url);
        Answer answer = judged(response.statusCode(), url.host(), receiver);
        @Nullable Duration asked = RetryAfter.of(response.headers(), clock.instant());
        return answer instanceof Answer.Failed failed && asked != null
                ? new Answer.Failed(failed.why(), asked)
                : answer;
    }

    private static Answer judged(int status, String host, ReceiverSpec receiver) {
        String output = host + " responded with HTTP status " + status;
        return switch (status / 100) {
            case 2 -> new Answer.Accepted();
            case 3 ->
                    new Answer.Failed(
                            output
                                    + ", a redirect, which is not followed; put the target URL in "
                                    + urlSource(receiver));
            case 4 ->
                    switch (status) {
                        case 400, 413, 415, 422 ->
                                new Answer.Refused(
                                        output
                                                + ": it rejected the message; check the receiver's format");
                        case 407 ->
                                new Answer.Failed(
                                        "the proxy for %s rejected the gateway's credentials (HTTP status 407); correct https_proxy or http_proxy in the gateway's environment"
                                                .formatted(host));
                        case 408, 429 -> new Answer.Failed(output + ": it is busy");
                        case GONE ->
                                new Answer.Failed(
                                        output
                                                + ": its channel is archived, or the URL in "
                                                + urlSource(receiver)
                                                + " was revoked");
                        default ->
                                new Answer.Failed(
                                        output
                                                + "; check the URL in "
                                                + urlSource(receiver)
                                                + " and the receiver's secret");
                    };
            default -> new Answer.Failed(output + "; check the receiver");
        };
    }

    private String why(Throwable e, String host, ReceiverSpec receiver) {
        return switch (e) {
            case TimeoutException t ->
                    host
                            + " did not respond within "
                            + timeout.toSeconds()
                            + " s; check the receiver";
            case IllegalArgumentException i -> String.valueOf(i.getMessage());
            case HttpConnectTimeoutException t ->
                    host + " is unreachable (connection timed out); check for a firewall";
            case ConnectException c ->
                    host
                            + " refuses connections or cannot be resolved; start the receiver, or correct "
                            + urlSource(receiver);
            case SSLException s ->
                    host
                            + " has a certificate that this gateway does not trust; add its CA to this"
                            + " host's trust store (update-ca-certificates, update-ca-trust)";
            default ->
                    host
                            + " did not respond ("
                            + e.getClass().getSimpleName()
                            + "); check the receiver";
        };
    }

    @Override
    public void close() {
        http.close();
    }
}

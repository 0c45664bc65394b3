package io.pgbaton.lab.server;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Lightweight checks of network endpoints: whether a port is free or open, and what an HTTP GET
 * returns.
 */
public final class Endpoints {
    private static final int TIMEOUT_MS = 800;

    private Endpoints() {}

    /** Returns whether a server could listen on this address and port. */
    public static boolean free(InetSocketAddress endpoint) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(endpoint);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether the endpoint accepts TCP connections. */
    static boolean open(InetSocketAddress endpoint) {
        try (Socket socket = new Socket()) {
            socket.connect(endpoint, TIMEOUT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the response body of an HTTP GET, or empty unless the status is 200. */
    public static Optional<String> get(InetSocketAddress endpoint, String path) {
        return get(
                "http://%s:%d%s".formatted(endpoint.getHostString(), endpoint.getPort(), path),
                null);
    }

    /**
     * Returns the response body of a GET request for a URL, or empty unless the status is 200.
     *
     * @param tls the TLS context for {@code https} URLs
     */
    static Optional<String> get(String url, @Nullable SSLContext tls) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            if (tls != null && connection instanceof HttpsURLConnection secured) {
                secured.setSSLSocketFactory(tls.getSocketFactory());
            }
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                return Optional.empty();
            }
            try (var body = connection.getInputStream()) {
                return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}

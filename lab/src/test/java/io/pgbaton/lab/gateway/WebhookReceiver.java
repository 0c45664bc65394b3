package io.pgbaton.lab.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pgbaton.cluster.store.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A webhook receiver that records the messages that it accepts and rejects. */
final class WebhookReceiver implements AutoCloseable {

    private final HttpServer server;
    private final List<JsonNode> accepted = new CopyOnWriteArrayList<>();
    private final List<JsonNode> refused = new CopyOnWriteArrayList<>();
    private volatile boolean works;

    WebhookReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/alerts";
    }

    /** Sets whether messages are accepted. Initially all are rejected. */
    void works(boolean now) {
        works = now;
    }

    List<JsonNode> refused() {
        return refused;
    }

    /** Returns the event type and alert name of each accepted message. */
    List<String> accepted() {
        return accepted.stream()
                .map(m -> m.get("type").asText() + " " + m.at("/data/alert").asText())
                .toList();
    }

    /** Returns the accepted messages for one alert; other alerts may be firing too. */
    List<String> accepted(String alert) {
        return accepted().stream().filter(message -> message.endsWith(" " + alert)).toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode message = Json.mapper().readTree(exchange.getRequestBody());
            boolean takes = works;
            (takes ? accepted : refused).add(message);
            exchange.sendResponseHeaders(takes ? 204 : 503, -1);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

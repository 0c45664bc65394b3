package io.pgbaton.lab.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.Certificates;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Reads pgbaton's keys through etcd's JSON gateway, bypassing pgbaton's own etcd client so that its
 * reports can be verified. Also writes the keys that operators' commands write. Requests are
 * linearizable, and go to the first member that responds.
 */
public final class EtcdJsonClient {
    private static final int TIMEOUT_MS = 1000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> endpoints;
    private final @Nullable SSLContext tls;

    public EtcdJsonClient(Lab lab) {
        this(lab, lab.etcdEndpoints());
    }

    /**
     * Creates a client for one of the lab's etcd clusters.
     *
     * @param endpoints the comma-separated URLs of its members
     */
    public EtcdJsonClient(Lab lab, String endpoints) {
        this.endpoints = List.of(endpoints.split(","));
        this.tls =
                lab.certificates().exist()
                        ? lab.certificates().files(Certificates.COMMAND).context()
                        : null;
    }

    /** Returns the value of a key, or empty if it is absent or no member responds. */
    public <T> Optional<T> get(Key<T> key) {
        for (String endpoint : endpoints) {
            try {
                JsonNode values =
                        call(
                                        endpoint,
                                        "range",
                                        JSON.createObjectNode().put("key", base64(key.path())))
                                .path("kvs");
                return values.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                Json.read(
                                        decode(values.get(0).path("value").asText()), key.type()));
            } catch (IOException e) {
                // Try the next member.
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the values of all keys under a prefix that ends with a slash.
     *
     * @throws LabFailure if no member responds
     */
    public <T> List<T> below(String prefix, Class<T> type) {
        // '0' follows '/'.
        String end = prefix.substring(0, prefix.length() - 1) + "0";
        ObjectNode range =
                JSON.createObjectNode().put("key", base64(prefix)).put("range_end", base64(end));
        for (String endpoint : endpoints) {
            try {
                List<T> values = new ArrayList<>();
                for (JsonNode entry : call(endpoint, "range", range).path("kvs")) {
                    values.add(Json.read(decode(entry.path("value").asText()), type));
                }
                return values;
            } catch (IOException e) {
                // Try the next member.
            }
        }
        throw new LabFailure(
                "no etcd member responded to a read of " + prefix,
                "Check that a majority of the etcd members is running.");
    }

    /**
     * Writes a key unconditionally.
     *
     * @throws LabFailure if no member accepts the write
     */
    public <T> void put(Key<T> key, T value) {
        ObjectNode body =
                JSON.createObjectNode()
                        .put("key", base64(key.path()))
                        .put("value", base64(Json.write(value)));
        for (String endpoint : endpoints) {
            try {
                call(endpoint, "put", body);
                return;
            } catch (IOException e) {
                // Try the next member; writing the same value twice is harmless.
            }
        }
        throw new LabFailure(
                "no etcd member accepted a write to " + key.path(),
                "Check that a majority of the etcd members is running.");
    }

    private JsonNode call(String endpoint, String what, ObjectNode request) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection)
                        URI.create(endpoint + "/v3/kv/" + what).toURL().openConnection();
        if (tls != null && connection instanceof HttpsURLConnection secured) {
            secured.setSSLSocketFactory(tls.getSocketFactory());
        }
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setRequestMethod("POST");
        connection.setDoOutput(true);
        try (var body = connection.getOutputStream()) {
            body.write(JSON.writeValueAsBytes(request));
        }
        try (var body = connection.getInputStream()) {
            return JSON.readTree(body);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }
}

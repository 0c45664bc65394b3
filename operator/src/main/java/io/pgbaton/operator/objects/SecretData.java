package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/** Converts between text and the data of a Secret. */
public final class SecretData {

    private SecretData() {}

    public static Secret secret(ObjectMeta metadata, Map<String, String> values) {
        Map<String, String> data = new TreeMap<>();
        values.forEach(
                (key, value) ->
                        data.put(
                                key,
                                Base64.getEncoder()
                                        .encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        return new SecretBuilder().withMetadata(metadata).withData(data).build();
    }

    public static Map<String, String> values(Secret secret) {
        Map<String, String> values = new TreeMap<>();
        secret.getData()
                .forEach(
                        (key, value) ->
                                values.put(
                                        key,
                                        new String(
                                                Base64.getDecoder().decode(value),
                                                StandardCharsets.UTF_8)));
        return values;
    }

    /** Returns a new password or token of 128 random bits. */
    public static String random() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}

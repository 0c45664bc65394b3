package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.pgbaton.cluster.text.UserFile;
import io.pgbaton.operator.resource.NotAccepted;
import java.io.ByteArrayInputStream;
import java.io.IOException;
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
        values.forEach((key, value) ->
                data.put(
                        key,
                        Base64.getEncoder()
                                .encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        return new SecretBuilder().withMetadata(metadata).withData(data).build();
    }

    public static Map<String, String> values(Secret secret) {
        Map<String, String> values = new TreeMap<>();
        secret.getData()
                .forEach((key, value) ->
                        values.put(
                                key,
                                new String(
                                        Base64.getDecoder().decode(value),
                                        StandardCharsets.UTF_8)));
        return values;
    }

    /**
     * Returns the values of a user's Secret. They often come from files, so a byte order mark and
     * final line breaks are removed.
     *
     * @throws NotAccepted if a value is not text
     */
    public static Map<String, String> userValues(Secret secret) {
        Map<String, String> values = new TreeMap<>();
        for (Map.Entry<String, String> entry : secret.getData().entrySet()) {
            try {
                String text =
                        UserFile.read(
                                new ByteArrayInputStream(
                                        Base64.getDecoder().decode(entry.getValue())));
                values.put(entry.getKey(), text.replaceFirst("[\r\n]+$", ""));
            } catch (IOException e) {
                throw new NotAccepted(
                        "InvalidSecret",
                        "the key %s of Secret %s is not text; store it as UTF-8"
                                .formatted(entry.getKey(), secret.getMetadata().getName()));
            }
        }
        return values;
    }

    /** Returns a new password or token of 128 random bits. */
    public static String random() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}

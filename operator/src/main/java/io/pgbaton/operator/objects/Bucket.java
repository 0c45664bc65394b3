package io.pgbaton.operator.objects;

import io.pgbaton.operator.resource.NotAccepted;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An S3 bucket and its credentials, as the user's Secret describes them. */
public final class Bucket {

    private static final String CA = "ca.crt";

    /**
     * A key of the Secret. Its syntax excludes line breaks, which would add options to a
     * configuration file.
     */
    private enum Field {
        ENDPOINT(
                "(https://)?[A-Za-z0-9][A-Za-z0-9.-]*(:\\d{1,5})?/?",
                "an HTTPS server such as s3.eu-central-1.amazonaws.com or https://s3.example:9000"),
        BUCKET("\\w[\\w.-]*", "the name of the bucket, without s3:// or a path"),
        ACCESS_KEY_ID("\\p{Graph}+", "the ID of an access key"),
        SECRET_ACCESS_KEY("\\p{Graph}+", "the secret of the access key"),
        KEY_TYPE(
                "(shared|web-id)?",
                "shared for an access key, or web-id for the service account's web identity"),
        REGION("[\\w-]*", "a region such as eu-central-1"),
        PREFIX("/?(\\w[\\w.-]*+/?){0,20}", "a path in the bucket, such as production/eu");

        private final String syntax;
        private final String expected;

        Field(String syntax, String expected) {
            this.syntax = syntax;
            this.expected = expected;
        }

        String key() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Map<String, String> values;
    private final @Nullable String encryptionKey;

    /**
     * Validates the values of a Secret.
     *
     * @throws NotAccepted if a key is unknown, missing or invalid; the message contains no value
     */
    public Bucket(String secret, Map<String, String> values) {
        this(values, null);
        List<String> known =
                Stream.concat(Stream.of(Field.values()).map(Field::key), Stream.of(CA)).toList();
        for (String key : values.keySet()) {
            if (!known.contains(key)) {
                throw new NotAccepted(
                        "InvalidSecret",
                        "Secret %s has the unknown key %s; use only %s"
                                .formatted(secret, key, String.join(", ", known)));
            }
        }
        for (Field field : Field.values()) {
            boolean unused =
                    usesWebIdentity()
                            && (field == Field.ACCESS_KEY_ID || field == Field.SECRET_ACCESS_KEY);
            if (!unused && !get(field).matches(field.syntax)) {
                throw new NotAccepted(
                        "InvalidSecret",
                        "the key %s of Secret %s is missing or invalid; set it to %s"
                                .formatted(field.key(), secret, field.expected));
            }
        }
    }

    private Bucket(Map<String, String> values, @Nullable String encryptionKey) {
        this.values = Map.copyOf(values);
        this.encryptionKey = encryptionKey;
    }

    /** Returns this bucket with the resource's prefix in place of the Secret's. */
    public Bucket withPrefix(String prefix) {
        Map<String, String> changed = new HashMap<>(values);
        changed.put(Field.PREFIX.key(), prefix);
        return new Bucket(changed, encryptionKey);
    }

    /**
     * Returns this bucket with the encryption key of a Secret.
     *
     * @throws NotAccepted if the Secret has no usable key; the message contains no value
     */
    public Bucket encryptedWith(String secret, Map<String, String> entries) {
        String key = entries.getOrDefault("key", "").strip();
        if (!key.matches("\\p{Graph}{16,}")) {
            throw new NotAccepted(
                    "InvalidSecret",
                    "Secret %s needs an entry named key, with the backups' encryption key: at least 16 ASCII characters, without spaces or line breaks"
                            .formatted(secret));
        }
        return new Bucket(values, key);
    }

    Optional<String> encryptionKey() {
        return Optional.ofNullable(encryptionKey);
    }

    private String get(Field field) {
        return values.getOrDefault(field.key(), "").strip();
    }

    /** Returns {@code host} or {@code host:port}. */
    String endpoint() {
        return get(Field.ENDPOINT).replaceAll("^https://|/$", "");
    }

    /**
     * Returns whether the bucket's name goes in the path of a request. Amazon's certificates do not
     * match a host name made from a bucket with a dot.
     */
    boolean pathStyle() {
        return !endpoint().endsWith(".amazonaws.com") || name().contains(".");
    }

    String name() {
        return get(Field.BUCKET);
    }

    String region() {
        return get(Field.REGION).isEmpty() ? "us-east-1" : get(Field.REGION);
    }

    public boolean usesWebIdentity() {
        return get(Field.KEY_TYPE).equals("web-id");
    }

    String keyId() {
        return get(Field.ACCESS_KEY_ID);
    }

    String secretKey() {
        return get(Field.SECRET_ACCESS_KEY);
    }

    /** Returns the CA of the server's certificate, unless that is a public one. */
    Optional<String> authority() {
        return Optional.ofNullable(values.get(CA));
    }

    /**
     * Returns the absolute path of a cluster's backups. Each resource has its own, so none can
     * write to the archive of another.
     */
    String path(Names cluster) {
        return String.join("/", "", get(Field.PREFIX), cluster.namespace(), cluster.name())
                .replaceAll("/+", "/");
    }
}

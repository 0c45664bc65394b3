package io.pgbaton.cluster.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Decodes private keys in the formats that OpenSSL writes, as PEM or DER. Java reads only PKCS#8
 * (RFC 5208), so keys in PKCS#1 (RFC 8017) and SEC1 (RFC 5915) are wrapped in it.
 */
final class PrivateKeys {

    private static final Pattern PEM =
            Pattern.compile(
                    "(?s)-----BEGIN ([A-Z ]*)PRIVATE KEY-----(.*?)-----END \\1PRIVATE KEY-----");

    private static final String CONVERT =
            "convert it: openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW";

    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;
    private static final int CURVE = 0xA0;

    /**
     * The DER encodings of the identifiers rsaEncryption, with its empty parameters, and
     * id-ecPublicKey.
     */
    private static final String RSA = "06092a864886f70d0101010500";

    private static final String EC = "06072a8648ce3d0201";

    /** One DER element: a tag and its content. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared, and never leaves this class.
    private record Element(int tag, byte[] content) {}

    private PrivateKeys() {}

    /**
     * Decodes the private key in a file's content.
     *
     * @param file the file's path, used only in messages
     * @param passphrase the passphrase of an encrypted key; null if none was given
     * @throws UnusablePem if the content has no usable key
     */
    static PrivateKey decode(Path file, byte[] content, @Nullable String passphrase) {
        Matcher pem = PEM.matcher(new String(content, StandardCharsets.US_ASCII));
        boolean armored = pem.find();
        if (!armored && (content.length == 0 || content[0] != SEQUENCE)) {
            throw new UnusablePem(file, "contains no private key");
        }
        if (armored && pem.group(2).contains("ENCRYPTED")) {
            throw new UnusablePem(
                    file,
                    "contains a key with OpenSSL's traditional encryption, which is not supported; "
                            + CONVERT);
        }
        PKCS8EncodedKeySpec key;
        try {
            byte[] der = armored ? Base64.getMimeDecoder().decode(pem.group(2)) : content;
            key = new PKCS8EncodedKeySpec(pkcs8(file, der, passphrase));
        } catch (IllegalArgumentException e) {
            throw new UnusablePem(file, "contains a key that is damaged or in an unknown format");
        }
        for (String algorithm : List.of("RSA", "EC", "EdDSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(key);
            } catch (InvalidKeySpecException e) {
                // The key uses another algorithm; try the next one.
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(
                        "this JVM does not support the key algorithm " + algorithm, e);
            }
        }
        throw new UnusablePem(file, "contains a key that is not RSA, EC or EdDSA");
    }

    /**
     * Converts a DER key to unencrypted PKCS#8. The input format is recognized by the types of its
     * first two fields.
     */
    private static byte[] pkcs8(Path file, byte[] der, @Nullable String passphrase) {
        List<Element> fields = elements(next(ByteBuffer.wrap(der)).content());
        if (fields.size() < 2) {
            throw new IllegalArgumentException("too few fields");
        }
        if (fields.getFirst().tag() == SEQUENCE) {
            return decrypted(file, der, passphrase);
        }
        return switch (fields.get(1).tag()) {
            case INTEGER -> wrapped(encode(SEQUENCE, HexFormat.of().parseHex(RSA)), der);
            case OCTET_STRING ->
                    wrapped(encode(SEQUENCE, HexFormat.of().parseHex(EC), curve(fields)), der);
            default -> der;
        };
    }

    private static byte[] curve(List<Element> fields) {
        return fields.stream()
                .filter(field -> field.tag() == CURVE)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no curve"))
                .content();
    }

    private static byte[] decrypted(Path file, byte[] der, @Nullable String passphrase) {
        if (passphrase == null) {
            throw new UnusablePem(
                    file, "contains an encrypted key, but no passphrase was given; " + CONVERT);
        }
        try {
            EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(der);
            Cipher cipher = Cipher.getInstance(encrypted.getAlgName());
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(encrypted.getAlgName())
                            .generateSecret(new PBEKeySpec(passphrase.toCharArray())),
                    encrypted.getAlgParameters());
            return encrypted.getKeySpec(cipher).getEncoded();
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new UnusablePem(file, "contains a key whose cipher is not supported; " + CONVERT);
        } catch (GeneralSecurityException e) {
            throw new UnusablePem(file, "cannot be decrypted with the given passphrase");
        }
    }

    private static byte[] wrapped(byte[] algorithm, byte[] key) {
        return encode(SEQUENCE, encode(INTEGER, new byte[1]), algorithm, encode(OCTET_STRING, key));
    }

    private static byte[] encode(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        int length = content.size();
        if (length < 0x80) {
            element.write(length);
        } else {
            int bytes = Math.ceilDiv(BigInteger.valueOf(length).bitLength(), Byte.SIZE);
            element.write(0x80 | bytes);
            for (int i = bytes - 1; i >= 0; i--) {
                element.write(length >> (Byte.SIZE * i));
            }
        }
        element.writeBytes(content.toByteArray());
        return element.toByteArray();
    }

    private static List<Element> elements(byte[] content) {
        List<Element> elements = new ArrayList<>();
        for (ByteBuffer rest = ByteBuffer.wrap(content); rest.hasRemaining(); ) {
            elements.add(next(rest));
        }
        return elements;
    }

    private static Element next(ByteBuffer der) {
        int tag = Byte.toUnsignedInt(take(der, 1)[0]);
        int length = Byte.toUnsignedInt(take(der, 1)[0]);
        if (length >= 0x80) {
            length = new BigInteger(1, take(der, length - 0x80)).intValue();
        }
        return new Element(tag, take(der, length));
    }

    private static byte[] take(ByteBuffer der, int length) {
        if (length < 0 || length > der.remaining()) {
            throw new IllegalArgumentException("truncated");
        }
        byte[] bytes = new byte[length];
        der.get(bytes);
        return bytes;
    }
}

package io.pgbaton.connect.postgres;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Caches the SaltedPassword of SCRAM logins, which RFC 5802 (section 3) describes as the expensive
 * part and allows a client to keep. Its 4096 rounds of HMAC take 15 ms of CPU time per connection.
 * When many busy nodes stop responding at once, the health-monitors reconnect to all of them
 * repeatedly, and would need whole CPUs for that alone. The salt belongs to the role on the server,
 * so each password is derived once per cluster.
 *
 * <p>The PostgreSQL client asks the JDK for {@code PBKDF2WithHmacSHA256}. This provider takes
 * precedence over the JDK's own, and delegates to it on a cache miss. Only derived keys are stored,
 * and the processes that use them hold the passwords anyway. If a JDK rejects the provider
 * (Oracle's requires a signed one), logins work without the cache. A native executable uses the
 * cache through {@link NativeSaltedPasswords}.
 */
public final class SaltedPasswords extends Provider {
    private static final long serialVersionUID = 1L;

    private static final String NAME = "pgbaton-salted-passwords";
    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";

    /** The cache of this process. Like a security provider, it has no owner. */
    static final Derivation CACHE = new Derivation();

    private SaltedPasswords(SecretKeyFactory delegate) {
        super(NAME, "1", "caches the derived keys of SCRAM logins");
        putService(
                new Service(
                        this,
                        "SecretKeyFactory",
                        ALGORITHM,
                        CachingFactory.class.getName(),
                        null,
                        null) {
                    @Override
                    public Object newInstance(Object parameter) {
                        return new CachingFactory(delegate);
                    }
                });
    }

    /**
     * Installs the cache in this process. Further calls have no effect. A native executable needs
     * no provider. It would reject one that was unknown at build time, and then have none at all.
     */
    public static synchronized void installCache() {
        if (System.getProperty("org.graalvm.nativeimage.imagecode") != null
                || Security.getProvider(NAME) != null) {
            return;
        }
        try {
            Security.insertProviderAt(
                    new SaltedPasswords(SecretKeyFactory.getInstance(ALGORITHM)), 1);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, e);
        }
    }

    /** An LRU cache of derived keys. Thread-safe. */
    static final class Derivation {
        private static final int CAPACITY = 256;

        private final Map<ByteBuffer, SecretKey> cache =
                new LinkedHashMap<>(16, 0.75f, true) {
                    private static final long serialVersionUID = 1L;

                    @Override
                    protected boolean removeEldestEntry(Map.Entry<ByteBuffer, SecretKey> eldest) {
                        return size() > CAPACITY;
                    }
                };
        private long derived;

        /** Returns the cached key, or else the one that the factory derives. */
        SecretKey of(SecretKeyFactory delegate, PBEKeySpec spec) throws InvalidKeySpecException {
            ByteBuffer name = cacheKey(delegate.getAlgorithm(), spec);
            synchronized (cache) {
                SecretKey found = cache.get(name);
                if (found != null) {
                    return found;
                }
            }
            // Derive outside the lock; two concurrent callers just compute the same key.
            SecretKey fresh =
                    new SecretKeySpec(
                            delegate.generateSecret(spec).getEncoded(), delegate.getAlgorithm());
            synchronized (cache) {
                cache.put(name, fresh);
                derived++;
            }
            return fresh;
        }

        /** Returns the number of keys that had to be derived because they were not cached. */
        long derivationCount() {
            synchronized (cache) {
                return derived;
            }
        }

        /** Returns the cache key, which is a digest of all inputs of the derivation. */
        private static ByteBuffer cacheKey(String algorithm, PBEKeySpec spec)
                throws InvalidKeySpecException {
            byte[] salt = spec.getSalt();
            if (salt == null) {
                throw new InvalidKeySpecException("the key specification has no salt");
            }
            char[] password = spec.getPassword();
            try {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                digest.update((algorithm + "\0").getBytes(StandardCharsets.UTF_8));
                digest.update(
                        ByteBuffer.allocate(12)
                                .putInt(spec.getIterationCount())
                                .putInt(spec.getKeyLength())
                                .putInt(salt.length)
                                .flip());
                digest.update(salt);
                digest.update(StandardCharsets.UTF_8.encode(CharBuffer.wrap(password)));
                return ByteBuffer.wrap(digest.digest());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this JVM does not support SHA-256", e);
            } finally {
                Arrays.fill(password, '\0');
            }
        }
    }

    /** The {@code SecretKeyFactory} implementation that serves keys from the cache. */
    private static final class CachingFactory extends SecretKeyFactorySpi {
        private final SecretKeyFactory delegate;

        CachingFactory(SecretKeyFactory delegate) {
            this.delegate = delegate;
        }

        @Override
        protected SecretKey engineGenerateSecret(KeySpec spec) throws InvalidKeySpecException {
            if (spec instanceof PBEKeySpec pbe) {
                return CACHE.of(delegate, pbe);
            }
            throw new InvalidKeySpecException("only PBEKeySpec is supported");
        }

        @Override
        protected KeySpec engineGetKeySpec(SecretKey key, Class<?> keySpec)
                throws InvalidKeySpecException {
            return delegate.getKeySpec(key, keySpec);
        }

        @Override
        protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
            return delegate.translateKey(key);
        }
    }
}

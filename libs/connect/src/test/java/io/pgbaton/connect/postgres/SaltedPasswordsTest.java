package io.pgbaton.connect.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.oracle.svm.core.annotate.TargetClass;
import java.lang.reflect.Method;
import java.security.GeneralSecurityException;
import java.security.Security;
import java.util.Arrays;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.Test;

class SaltedPasswordsTest {

    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";

    private final SecretKeyFactory jdk;
    private final SaltedPasswords.Derivation derivation = new SaltedPasswords.Derivation();

    SaltedPasswordsTest() throws GeneralSecurityException {
        jdk = SecretKeyFactory.getInstance(ALGORITHM, Security.getProvider("SunJCE"));
    }

    @Test
    void shouldDeriveWhatTheJdkDerivesAndOnlyOnce() throws GeneralSecurityException {
        // When
        SecretKey first = derivation.of(jdk, spec("secret", "salt", 4096));
        SecretKey second = derivation.of(jdk, spec("secret", "salt", 4096));

        // Then
        assertThat(first.getEncoded())
                .isEqualTo(jdk.generateSecret(spec("secret", "salt", 4096)).getEncoded())
                .isEqualTo(second.getEncoded());
        assertThat(derivation.derivationCount()).isEqualTo(1);
    }

    @Test
    void shouldNotMixUpPasswordsSaltsAndRounds() throws GeneralSecurityException {
        // When
        byte[] key = derivation.of(jdk, spec("secret", "salt", 4096)).getEncoded();

        // Then
        assertThat(derivation.of(jdk, spec("secrets", "alt", 4096)).getEncoded()).isNotEqualTo(key);
        assertThat(derivation.of(jdk, spec("other", "salt", 4096)).getEncoded()).isNotEqualTo(key);
        assertThat(derivation.of(jdk, spec("secret", "pepper", 4096)).getEncoded())
                .isNotEqualTo(key);
        assertThat(derivation.of(jdk, spec("secret", "salt", 4097)).getEncoded()).isNotEqualTo(key);
        assertThat(derivation.derivationCount()).isEqualTo(5);
    }

    @Test
    void shouldForgetTheLeastRecentlyUsed() throws GeneralSecurityException {
        // Given
        derivation.of(jdk, spec("secret", "first", 1));
        for (int i = 0; i < 256; i++) {
            derivation.of(jdk, spec("secret", "salt" + i, 1));
        }

        // When
        derivation.of(jdk, spec("secret", "first", 1));

        // Then
        assertThat(derivation.derivationCount()).isEqualTo(258);
    }

    @Test
    void shouldTakePrecedenceOverTheJdkProviderOnceInstalled() throws GeneralSecurityException {
        // When
        SaltedPasswords.installCache();
        SaltedPasswords.installCache();

        // Then
        SecretKeyFactory found = SecretKeyFactory.getInstance(ALGORITHM);
        assertThat(found.getProvider()).isInstanceOf(SaltedPasswords.class);
        assertThat(found.generateSecret(spec("secret", "salt", 4096)).getEncoded())
                .isEqualTo(jdk.generateSecret(spec("secret", "salt", 4096)).getEncoded());
        assertThat(Arrays.stream(Security.getProviders()).filter(SaltedPasswords.class::isInstance))
                .hasSize(1);
    }

    @Test
    void shouldSubstituteAMethodOfTheScramClientWithTheSameResult()
            throws ReflectiveOperationException {
        // Given
        String target = NativeSaltedPasswords.class.getAnnotation(TargetClass.class).className();
        Method original =
                Class.forName(target)
                        .getDeclaredMethod(
                                "hi",
                                SecretKeyFactory.class,
                                int.class,
                                char[].class,
                                byte[].class,
                                int.class);
        original.setAccessible(true);
        char[] password = "substituted".toCharArray();
        byte[] salt = "salt".getBytes(UTF_8);
        long before = SaltedPasswords.CACHE.derivationCount();

        // When
        byte[] first = NativeSaltedPasswords.hi(jdk, 256, password, salt, 4096);
        byte[] second = NativeSaltedPasswords.hi(jdk, 256, password, salt, 4096);

        // Then
        assertThat(first)
                .isEqualTo(original.invoke(null, jdk, 256, password, salt, 4096))
                .isEqualTo(second);
        assertThat(SaltedPasswords.CACHE.derivationCount()).isEqualTo(before + 1);
    }

    private static PBEKeySpec spec(String password, String salt, int rounds) {
        return new PBEKeySpec(password.toCharArray(), salt.getBytes(UTF_8), rounds, 256);
    }
}

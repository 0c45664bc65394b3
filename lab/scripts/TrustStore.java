import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/** Writes a JDK's {@code cacerts}. The arguments are that file, and then files in PEM format. */
final class TrustStore {

    public static void main(String[] arguments) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        for (int i = 1; i < arguments.length; i++) {
            try (InputStream file = Files.newInputStream(Path.of(arguments[i]))) {
                for (Certificate certificate : factory.generateCertificates(file)) {
                    store.setCertificateEntry("ca-" + store.size(), certificate);
                }
            }
        }
        try (OutputStream file = Files.newOutputStream(Path.of(arguments[0]))) {
            store.store(file, "changeit".toCharArray());
        }
    }
}

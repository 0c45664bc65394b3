import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/** Writes a JDK's {@code cacerts}. The argument is that file; standard input has PEM text. */
final class TrustStore {

    public static void main(String[] arguments) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        for (Certificate certificate : factory.generateCertificates(System.in)) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        try (OutputStream file = Files.newOutputStream(Path.of(arguments[0]))) {
            store.store(file, "changeit".toCharArray());
        }
    }
}

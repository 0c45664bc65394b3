package io.pgbaton.http;

import io.pgbaton.cluster.access.HttpSettings;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.cluster.tls.ServerPair;
import io.pgbaton.cluster.tls.UnusablePem;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.tls.CertificateUpdatedEvent;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.tls.runtime.config.TlsConfig;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import java.nio.file.Path;
import java.time.Duration;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Makes Quarkus reload the server certificate after its files have been replaced. Quarkus can do
 * that itself, but it would also load a key that does not match, as happens in the middle of a
 * replacement, and then accept no connections.
 */
@ApplicationScoped
class CertificateRenewal {

    private static final Logger LOG = Logger.getLogger(CertificateRenewal.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final TlsConfigurationRegistry registry;
    private final Event<CertificateUpdatedEvent> updated;
    private @Nullable Thread thread;

    CertificateRenewal(TlsConfigurationRegistry registry, Event<CertificateUpdatedEvent> updated) {
        this.registry = registry;
        this.updated = updated;
    }

    void start(@Observes StartupEvent event, HttpConfig config) {
        HttpSettings.Tls tls = config.tls();
        if (tls.certificate().isPresent() && tls.key().isPresent()) {
            Path certificate = tls.certificate().get();
            Path key = tls.key().get();
            thread =
                    Thread.ofVirtual()
                            .name("certificate-renewal")
                            .start(() -> watch(certificate, key));
        }
    }

    void stop(@Observes ShutdownEvent event) {
        if (thread != null) {
            thread.interrupt();
        }
    }

    private void watch(Path certificate, Path key) {
        ServerPair shown = null;
        String reported = "";
        while (!Thread.currentThread().isInterrupted()) {
            try {
                ServerPair found = ServerPair.reread(certificate, key, shown);
                if (shown != null && !found.equals(shown)) {
                    show();
                }
                shown = found;
                reported = "";
            } catch (UnusablePem e) {
                String problem = String.valueOf(e.getMessage());
                if (!problem.equals(reported)) {
                    LOG.warnf(
                            "could not reload TLS server certificate, using the previous one reason=%s",
                            problem);
                }
                reported = problem;
            }
            Wait.sleep(INTERVAL);
        }
    }

    private void show() {
        TlsConfiguration own = registry.getDefault().orElseThrow();
        if (own.reload()) {
            updated.fire(new CertificateUpdatedEvent(TlsConfig.DEFAULT_NAME, own));
        }
    }
}

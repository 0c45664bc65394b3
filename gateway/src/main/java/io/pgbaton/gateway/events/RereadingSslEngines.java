package io.pgbaton.gateway.events;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.reactive.messaging.ClientCustomizer;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/** Makes Kafka's consumer read its certificate and its CAs again for each connection. */
@RegisterForReflection
public final class RereadingSslEngines extends DefaultSslEngineFactory {

    private static final Logger LOG = Logger.getLogger(RereadingSslEngines.class);

    private Map<String, ?> settings = Map.of();

    /** Selects this factory, unless the user has configured another. */
    @ApplicationScoped
    static class Selection implements ClientCustomizer<Map<String, Object>> {

        @Override
        public Map<String, Object> customize(
                String channel, Config channelConfig, Map<String, Object> client) {
            client.putIfAbsent(
                    SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, RereadingSslEngines.class);
            return client;
        }
    }

    @Override
    public void configure(Map<String, ?> configs) {
        settings = configs;
        super.configure(configs);
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String identification) {
        try {
            super.configure(settings);
        } catch (KafkaException e) {
            LOG.warnf(
                    "could not reload the TLS files for Kafka, using the previous ones reason=%s",
                    e.getMessage());
        }
        return super.createClientSslEngine(host, port, identification);
    }
}

package io.pgbaton.operator;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.List;
import java.util.Optional;

/** The operator's settings, which the chart sets. */
@ConfigMapping(prefix = "pgbaton")
public interface OperatorConfig {

    /** Returns the namespace of the control plane. */
    @WithDefault("pgbaton-system")
    String namespace();

    Etcd etcd();

    Image image();

    /** The connection to etcd. The operator issues its own client certificate. */
    interface Etcd {

        /** Returns the URL of each member. The clusters' pods use these too. */
        List<String> endpoints();
    }

    /** The images of the clusters' pods. */
    interface Image {

        /** Returns the part of the images' names before the last slash. */
        @WithDefault("pgbaton")
        String prefix();

        @WithDefault("${quarkus.application.version}")
        String tag();

        @WithDefault("IfNotPresent")
        String pullPolicy();

        /**
         * Returns the names of the Secrets with registry credentials, in each cluster's namespace.
         */
        Optional<List<String>> pullSecrets();
    }
}

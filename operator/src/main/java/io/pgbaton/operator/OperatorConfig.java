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

    /** Returns the namespaces that may have clusters, if they are restricted. */
    Optional<List<String>> namespaces();

    Etcd etcd();

    Image image();

    /** Returns whether each cluster gets a NetworkPolicy. */
    @WithDefault("false")
    boolean networkPolicies();

    /**
     * Returns the clients that this policy allows to read the metrics, as a JSON array of
     * NetworkPolicyPeers.
     */
    @WithDefault("[]")
    String metricsFrom();

    /** The connection to etcd. */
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

        /** Returns the value of the label kubernetes.io/arch that the pods select, if any. */
        Optional<String> architecture();

        @WithDefault("IfNotPresent")
        String pullPolicy();

        /**
         * Returns the names of the Secrets with registry credentials, in each cluster's namespace.
         */
        Optional<List<String>> pullSecrets();
    }
}

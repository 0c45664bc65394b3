package io.pgbaton.operator.resource;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;

/** A PostgreSQL cluster that the operator manages. */
@Group("pgbaton.io")
@Version("v1alpha1")
public final class BatonCluster extends CustomResource<BatonClusterSpec, BatonClusterStatus>
        implements Namespaced {

    /** Changing the value of this annotation restarts all pods of the cluster, one at a time. */
    public static final String RESTART = "pgbaton.io/restart";

    /**
     * This annotation confirms a recovery from the loss of etcd's data. The operator removes it
     * once it has passed the consent on.
     */
    public static final String RECOVER = "pgbaton.io/recover";

    /** This annotation requests new passwords for pgbaton's roles. The operator then removes it. */
    public static final String NEW_PASSWORDS = "pgbaton.io/new-passwords";

    /** This annotation confirms that the clients of an import's source have stopped writing. */
    public static final String COMPLETE_IMPORT = "pgbaton.io/complete-import";

    /** The operator records in this annotation that it has started a major upgrade. */
    public static final String UPGRADE = "pgbaton.io/upgrade";

    private static final long serialVersionUID = 1L;

    /** Returns the value of the annotation {@link #RESTART}, or an empty string. */
    public String restartMark() {
        return getMetadata().getAnnotations().getOrDefault(RESTART, "");
    }

    public Optional<String> annotation(String name) {
        return Optional.ofNullable(getMetadata().getAnnotations().get(name));
    }

    public boolean recoveryRequested() {
        return getMetadata().getAnnotations().containsKey(RECOVER);
    }

    public boolean newPasswordsRequested() {
        return getMetadata().getAnnotations().containsKey(NEW_PASSWORDS);
    }
}

package io.pgbaton.operator.status;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.operations.pod.PodReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of the work that the PostgreSQL pods do themselves.
 *
 * @param reports the pods' reports in etcd, by subject
 */
public record PodResults(List<Pod> pods, PodGroup nodes, Map<String, PodReport> reports) {

    /**
     * The exit status with which k8s/images/pgbaton-initialize refuses or fails to create the
     * database.
     */
    private static final int NOT_INITIALIZED = 78;

    /**
     * The exit status with which k8s/images/pgbaton-postgres refuses an image or data of another
     * major version.
     */
    private static final int WRONG_VERSION = 79;

    /**
     * Returns why a pod's last attempt to create the database has failed, unless it has become
     * ready since.
     */
    public static Optional<String> initializationError(Pod pod) {
        return lastError(pod, NOT_INITIALIZED);
    }

    private static Optional<String> lastError(Pod pod, int exitStatus) {
        return pod.getStatus().getContainerStatuses().stream()
                .filter(container -> !container.getReady())
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(ended -> ended != null && ended.getExitCode() == exitStatus)
                .map(ContainerStateTerminated::getMessage)
                .filter(Objects::nonNull)
                .map(String::strip)
                .findFirst();
    }

    /**
     * Returns why a pod has rejected the resource's current extension settings. Restarting further
     * nodes is then pointless.
     */
    public Optional<String> rejectedSettings() {
        List<String> current = nodes.names(member -> !member.changed());
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            PodReport report = reports.get(name);
            if (report != null
                    && report.version().equals(pod.getMetadata().getUid())
                    && current.contains(name)) {
                return Optional.of(name + " " + report.error());
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the condition Configured.
     *
     * @param adopted whether the cluster has a primary
     * @param version the version of the current SQL script; null if the resource was not accepted
     */
    public Finding condition(boolean adopted, @Nullable String version) {
        return pods.stream()
                .filter(_ -> !adopted)
                .flatMap(pod -> initializationError(pod).stream())
                .findFirst()
                .map(error -> Finding.no("NotInitialized", error))
                .or(() ->
                        pods.stream()
                                .flatMap(pod -> lastError(pod, WRONG_VERSION).stream())
                                .findFirst()
                                .map(error -> Finding.no("WrongVersion", error)))
                .or(() -> rejectedSettings().map(error -> Finding.no("SettingsRejected", error)))
                .orElseGet(() -> databases(version));
    }

    private Finding databases(@Nullable String version) {
        PodReport report = reports.get(PodReport.DATABASES);
        if (report == null || !report.version().equals(version)) {
            return Finding.unknown(
                    "Configuring",
                    "The primary has not applied the current databases and roles yet.");
        }
        return report.error().isEmpty()
                ? Finding.yes(
                        "Configured",
                        "The databases, roles and extensions exist."
                                + (report.progress() == null ? "" : " " + report.progress()))
                : Finding.no(
                        "StatementFailed",
                        "The primary cannot apply spec.databases or spec.roles, and retries every minute: "
                                + report.error());
    }
}

package io.pgbaton.operator.cluster;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.operations.pod.PodReport;
import io.pgbaton.operations.requests.RequestFailedException;
import io.pgbaton.operations.requests.UpgradeRequests;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.HealthProblems;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ClusterFileText;
import io.pgbaton.operator.objects.Digest;
import io.pgbaton.operator.objects.Side;
import io.pgbaton.operator.postgres.DatabaseScript;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.status.Finding;
import io.pgbaton.operator.status.PodGroup;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts and cancels the major upgrade that {@code spec.postgres} asks for
 * (docs/design/decisions/0156). The coordinator carries it out, and an administrator requests each
 * switch and the end.
 *
 * @param latest the latest upgrade, which may have ended; null if there has been none
 */
record VersionUpgrade(ControlPlane plane, Blueprint blueprint, @Nullable MajorUpgrade latest) {

    private static final String BLOCKED = "UpgradeBlocked";

    /** Returns the upgrade that is in progress. */
    Optional<MajorUpgrade> open() {
        return Optional.ofNullable(latest).filter(upgrade -> !upgrade.hasEnded());
    }

    /**
     * Checks the resource against the version that runs, and against an upgrade in progress.
     *
     * @throws NotAccepted if the resource cannot be applied now
     */
    void requireAllowedEdit() {
        int wanted = blueprint.spec().postgres();
        MajorUpgrade upgrade = open().orElse(null);
        if (upgrade == null) {
            if (wanted < active()) {
                throw new NotAccepted(
                        "VersionLowered",
                        "the cluster's data is of PostgreSQL %1$d, and cannot be downgraded; set spec.postgres to %1$d"
                                .formatted(active()));
            }
            return;
        }
        String problem;
        if (wanted != upgrade.to() && upgrade.moved()) {
            problem =
                    "PostgreSQL %1$d is active; set spec.postgres to %1$d, or run pgbaton major-upgrade switchback to cancel the upgrade"
                            .formatted(upgrade.to());
        } else if (wanted != upgrade.to() && wanted != upgrade.from()) {
            problem =
                    "set spec.postgres to %d to continue the upgrade, or to %d to cancel it"
                            .formatted(upgrade.to(), upgrade.from());
        } else if (blueprint.resource().newPasswordsRequested()) {
            problem =
                    "pgbaton's passwords cannot be replaced during a major upgrade; remove the annotation "
                            + BatonCluster.NEW_PASSWORDS;
        } else if (recorded().filter(mark -> !mark.equals(mark(upgrade.to()))).isPresent()) {
            problem =
                    "nodes, databases, roles, parameters, backup and metrics cannot be changed during a major upgrade; revert the edit until it has ended";
        } else {
            return;
        }
        throw new NotAccepted("UpgradeInProgress", problem);
    }

    /**
     * Returns the pods' files: the request for the pre-flight checks, or the parameters of the new
     * side.
     */
    Map<String, String> files(Map<String, String> parameters) {
        if (open().isPresent()) {
            return open().filter(upgrade -> upgrade.state() == MajorUpgrade.State.BUILDING)
                    .map(upgrade ->
                            Map.of(
                                    "parameters-" + upgrade.to() + ".sql",
                                    DatabaseScript.initialParameters(parameters)))
                    .orElse(Map.of());
        }
        return isRequested() && hasLogicalWal()
                ? Map.of(PodReport.UPGRADE, blueprint.spec().postgres() + " " + checkVersion())
                : Map.of();
    }

    /**
     * Cancels the upgrade if {@code spec.postgres} was reverted, and returns the condition
     * Progressing.
     */
    Finding follow(MajorUpgrade upgrade) {
        if (!isRecorded(upgrade.to())) {
            annotate(mark(upgrade.to()));
        }
        if (blueprint.spec().postgres() == upgrade.from()
                && !upgrade.moved()
                && upgrade.state() != MajorUpgrade.State.REMOVING) {
            requests()
                    .removeInactiveSide(
                            Declaration.requester(
                                    blueprint.resource(), "spec.postgres was reverted"),
                            false);
        }
        return Finding.yes(
                switch (upgrade.state()) {
                    case BUILDING -> "UpgradeBuilding";
                    case ASKED, EXCHANGED -> "UpgradeSwitching";
                    case FOLLOWING, LOST -> upgrade.moved() ? "UpgradeSwitched" : "UpgradeReady";
                    case REMOVING, OVER -> "UpgradeRemoving";
                },
                upgrade.describe() + ".");
    }

    /**
     * Starts an upgrade if one is requested and possible. Called while no other change is in
     * progress.
     *
     * @param check the primary's report on the pre-flight checks
     * @return the condition Progressing; empty if the cluster runs the wanted version
     */
    Optional<Finding> begin(ClusterStatus status, PodGroup nodes, @Nullable PodReport check) {
        Topology topology = status.topology();
        if (blueprint.spec().postgres() <= active()) {
            recorded().ifPresent(_ -> annotate(null));
            return Optional.empty();
        }
        if (!isRequested()) {
            return Optional.of(
                    Finding.yes(
                            "UpgradeEnded",
                            "%s. Set spec.postgres to %d, or start again: kubectl annotate batoncluster %s %s-"
                                    .formatted(
                                            latest == null
                                                    ? "The upgrade has ended"
                                                    : latest.describe(),
                                            active(),
                                            blueprint.names().name(),
                                            BatonCluster.UPGRADE)));
        }
        return Optional.ofNullable(topology)
                .map(known ->
                        obstacle(status, nodes, check).orElseGet(() -> start(known.primary())));
    }

    private Optional<Finding> obstacle(
            ClusterStatus status, PodGroup nodes, @Nullable PodReport check) {
        if (!hasLogicalWal()) {
            return Optional.of(
                    Finding.yes(
                            BLOCKED,
                            "The upgrade needs logical replication; set spec.parameters.wal_level to logical."));
        }
        if (!nodes.names(PodGroup.Member::olderTemplate).isEmpty()) {
            return Optional.of(
                    Finding.yes(
                            BLOCKED,
                            "Both sides must run the same image; to restart the pods, change the annotation "
                                    + BatonCluster.RESTART
                                    + "."));
        }
        if (check == null || !check.version().equals(checkVersion())) {
            return Optional.of(
                    Finding.yes(
                            "UpgradeChecking",
                            "The primary is running the pre-flight checks of the upgrade."));
        }
        if (!check.error().isEmpty()) {
            return Optional.of(
                    Finding.yes(
                            BLOCKED,
                            "The pre-flight checks have failed, and are repeated every minute: "
                                    + check.error()));
        }
        return HealthProblems.of(status).isEmpty() && nodes.complete()
                ? Optional.empty()
                : Optional.of(
                        Finding.yes(
                                "UpgradeWaiting",
                                "The upgrade starts once the condition Healthy is true."));
    }

    private Finding start(String primary) {
        int wanted = blueprint.spec().postgres();
        Side next = Side.upgraded(blueprint.names(), wanted);
        String file = ClusterFileText.of(blueprint, next);
        ClusterSpec current =
                DeclaredFile.of(plane.store(), blueprint.names().cluster()).read().orElseThrow();
        try {
            if (Volumes.of(plane.objects(), next).anyBeingDeleted()) {
                return Finding.yes(
                        "UpgradeWaiting", "The upgrade starts once the deleted claims are gone.");
            }
            return follow(
                    requests()
                            .start(
                                    Declaration.requester(
                                            blueprint.resource(), "spec.postgres was raised"),
                                    current,
                                    primary,
                                    file,
                                    ClusterSpecReader.readStored(file),
                                    active(),
                                    wanted));
        } catch (NotAccepted | RequestFailedException e) {
            return Finding.yes(BLOCKED, String.valueOf(e.getMessage()));
        }
    }

    /** An upgrade that has ended without reaching its version is not started again by itself. */
    private boolean isRequested() {
        int wanted = blueprint.spec().postgres();
        return wanted > active() && !isRecorded(wanted);
    }

    private boolean isRecorded(int version) {
        return recorded().filter(mark -> mark.startsWith(version + "-")).isPresent();
    }

    private boolean hasLogicalWal() {
        return "logical"
                .equalsIgnoreCase(String.valueOf(blueprint.spec().parameters().get("wal_level")));
    }

    /** Identifies one run of the checks, so that the result of an earlier one never counts. */
    private String checkVersion() {
        return Digest.ofJson(
                List.of(
                        blueprint.resource().getMetadata().getUid(),
                        blueprint.resource().getMetadata().getGeneration(),
                        latest == null ? "" : latest.id()));
    }

    /**
     * Returns the target version, and a hash of the fields whose changes would reach only one side.
     */
    private String mark(int version) {
        BatonClusterSpec spec = blueprint.spec();
        return version
                + "-"
                + Digest.ofJson(
                        Arrays.asList(
                                spec.nodes(),
                                spec.databases(),
                                spec.roles(),
                                spec.parameters(),
                                spec.backup(),
                                spec.metrics()));
    }

    private Optional<String> recorded() {
        return blueprint.resource().annotation(BatonCluster.UPGRADE);
    }

    private void annotate(@Nullable String mark) {
        plane.objects().annotate(blueprint.resource(), BatonCluster.UPGRADE, mark);
    }

    private int active() {
        return blueprint.sides().active().version();
    }

    private UpgradeRequests requests() {
        return new UpgradeRequests(plane.store(), blueprint.names().cluster(), plane.clock());
    }
}

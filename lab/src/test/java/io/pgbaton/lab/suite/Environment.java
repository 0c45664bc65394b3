package io.pgbaton.lab.suite;

import java.time.Duration;
import java.util.Locale;

/**
 * What units need in order to run, in the order in which they run. {@code
 * lab/scripts/test-units.sh} starts and stops each environment.
 */
enum Environment {
    /** The linters, which run beside the other checks. */
    LINTERS(0, 1),
    /** The unit tests and the model. */
    CHECKS(0, 5),
    /** The tools that build a release. */
    RELEASE(0, 15),
    /** A JVM that starts labs, in its own network namespace. */
    LAB(1, 5),
    /** A machine on which no other test is running. */
    ALONE(0, 15),
    /** The packages, for hosts that boot with systemd. */
    HOSTS(2, 15),
    /** A Kubernetes cluster for the kustomize manifests. */
    KUSTOMIZE(8, 12),
    /** A Kubernetes cluster on which the Helm chart stays installed from one unit to the next. */
    CHART(8, 12),
    /** A Kubernetes cluster that also has the images of an earlier version. */
    CHART_UPGRADE(15, 20);

    private final Duration startup;
    private final Duration unmeasuredUnit;

    Environment(int startupMinutes, int unitMinutes) {
        this.startup = Duration.ofMinutes(startupMinutes);
        this.unmeasuredUnit = Duration.ofMinutes(unitMinutes);
    }

    /** Returns an estimate of the time that starting the environment takes. */
    Duration startup() {
        return startup;
    }

    /** Returns an estimate for a unit that has no recorded duration. */
    Duration unmeasuredUnit() {
        return unmeasuredUnit;
    }

    /** Returns whether the units run at a low priority, in parallel with the labs. */
    boolean inBackground() {
        return compareTo(LAB) < 0;
    }

    /** Returns whether the units must wait until those in the background have ended. */
    boolean exclusive() {
        return compareTo(LAB) > 0;
    }

    boolean onKubernetes() {
        return compareTo(KUSTOMIZE) >= 0;
    }

    /** Returns the name that the scripts use. */
    String scriptName() {
        return name().toLowerCase(Locale.ROOT);
    }
}

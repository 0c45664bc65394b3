package io.pgbaton.lab;

import io.pgbaton.lab.cluster.LabAdoption;

/** Records the AOT caches of a new build in a small lab, so that the tests' labs start faster. */
public final class AotTraining {

    private AotTraining() {}

    public static void main(String[] arguments) {
        LabBuilder small = Lab.builder().withoutPools(3).pgbouncer(true).configurators(1);
        try (Lab lab = small.training(true).start()) {
            LabAdoption.adopt(lab, "0s");
        }
    }
}

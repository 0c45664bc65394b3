package io.pgbaton.lab.sites;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;

/** A fault that interrupts a planned switchover from site a to site b. */
enum Interruption {
    OLD_PRIMARY_KILLED,
    COORDINATOR_OF_A_KILLED,
    COORDINATOR_OF_B_KILLED,
    LINK_CUT;

    /** Injects the fault, and removes it once it has taken effect. */
    void injectAndRemove(Lab lab, String oldPrimary) {
        switch (this) {
            case OLD_PRIMARY_KILLED -> {
                lab.kill(oldPrimary);
                SitesLab.await("a node to take writes", () -> lab.primary().isPresent());
                lab.sites().boot(Site.A);
            }
            case COORDINATOR_OF_A_KILLED -> killAndStart(lab, Site.A.coordinator());
            case COORDINATOR_OF_B_KILLED -> killAndStart(lab, Site.B.coordinator());
            case LINK_CUT -> {
                lab.sites().cutLink();
                SitesLab.await("the streams between the sites to end", () -> noStreamCrosses(lab));
                lab.sites().healLink();
            }
        }
    }

    private static void killAndStart(Lab lab, String host) {
        lab.kill(host);
        lab.start(host);
    }

    private static boolean noStreamCrosses(Lab lab) {
        return lab.nodes().stream()
                .noneMatch(node ->
                        new NodeData(node).feedsAnyOf(Site.of(node.name()).other().nodes()));
    }
}

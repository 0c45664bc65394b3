package io.pgbaton.lab.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.host.LabFailure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests backups with two sites that share one repository and have one backup-scheduler each. */
@Tag("long-sites")
class SiteBackupIT {
    @RegisterExtension
    private static final SitesLab SITES =
            new SitesLab(Lab.builder().twoSites().with(LabPlan.Extra.PGBACKREST).schedulers(2));

    @Test
    void shouldContinueBackupsAtWhicheverSiteIsActive() {
        // Given
        SitesCluster cluster = SITES.cluster();
        cluster.cli(Site.A, "backup", "now");

        assertThat(cluster.cli(Site.B, "drill", "now")).contains("can be restored");

        // When
        SITES.assertMovesTo(Site.B);

        // Then
        assertThat(cluster.cli(Site.B, "drill", "now")).contains("can be restored");
        assertThat(cluster.cli(Site.B, "backup", "now")).contains("is in the repository");
        assertThatThrownBy(() -> cluster.cli(Site.A, "backup", "now"))
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        refusal ->
                                assertThat(refusal.advice())
                                        .contains("site a is the standby site"));
    }
}

package io.pgbaton.lab.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.load.LoadClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that a wrong address in the cluster file neither stops writes nor sends them to a copy of
 * the node.
 */
class WrongAddressIT {

    @RegisterExtension static final SharedLab CLUSTER = new SharedLab();

    private final AddressLab addresses = new AddressLab(CLUSTER);

    @Test
    void I16_shouldKeepThePrimaryWhenTheFileNamesACopyOfIt() {
        // Given
        String primary = CLUSTER.topology().primary();
        String typo = addresses.fileWith(primary, StagingCopy.ADDRESS);
        addresses.awaitAllIdentified();
        List<String> marked = addresses.toReclone();
        try (LoadClient load = CLUSTER.load();
                StagingCopy copy = new StagingCopy(CLUSTER.lab(), primary)) {
            String nothingListens = addresses.refusal(typo, "--dry-run");
            String untouched = copy.startAsPrimary(StagingCopy.ADDRESS).state();

            // When
            String copyListens = addresses.refusal(typo, "--trust", primary, "--reason", "a test");
            addresses.storeUnchecked(typo);
            String alert = addresses.awaitAlert(AddressLab.UNIDENTIFIED, primary);

            // Then
            assertThat(nothingListens).contains("cannot connect", primary + " is still running at");
            assertThat(copyListens).contains("is not identified as " + primary, "cannot override");
            assertThat(alert)
                    .contains(StagingCopy.ADDRESS, "The cluster file has this new address");
            CLUSTER.assertWritesGoOn(load, primary);
            assertThat(load.report(System.nanoTime()).failedStatements()).isZero();
            assertThat(copy.state()).isEqualTo(untouched);
            assertThat(addresses.toReclone()).isEqualTo(marked);
        } finally {
            LabAdoption.reapply(CLUSTER.lab(), text -> text);
        }
        addresses.awaitResolved(AddressLab.UNIDENTIFIED, primary);
    }
}

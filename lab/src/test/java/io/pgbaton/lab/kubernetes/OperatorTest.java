package io.pgbaton.lab.kubernetes;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;

/**
 * Follows docs/install/kubernetes.md on three Kubernetes nodes. The nested classes share one
 * installation of the chart, and each can run by itself.
 */
@TestClassOrder(ClassOrderer.ClassName.class)
@Tag("on-chart")
class OperatorTest {

    @BeforeAll
    static void install() {
        ChartRelease.install();
    }

    @Nested
    @Tag("long-operator-data")
    class Backups extends OperatorBackupTest {}

    @Nested
    @Tag("long-operator-clients")
    class Capture extends OperatorCaptureTest {}

    @Nested
    @Tag("long-operator-clients")
    class Databases extends OperatorDatabasesTest {}

    @Nested
    @Tag("long-operator-clients")
    class Drivers extends OperatorDriversTest {}

    @Nested
    @Tag("long-operator-fleet")
    class Fleet extends OperatorFleetTest {}

    @Nested
    @Tag("long-operator-fleet")
    class Growth extends OperatorGrowthTest {}

    @Nested
    @Tag("long-operator-data")
    class Import extends OperatorImportTest {}

    @Nested
    @Tag("long-operator")
    class Lifecycle extends OperatorLifecycleTest {}

    @Nested
    @Tag("long-operator-maintenance")
    class Maintenance extends OperatorMaintenanceTest {}

    @Nested
    @Tag("long-operator")
    class Settings extends OperatorSettingsTest {}

    @Nested
    @Tag("long-major-upgrade")
    class Upgrade extends OperatorUpgradeTest {}
}

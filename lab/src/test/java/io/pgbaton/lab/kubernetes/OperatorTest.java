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
@Tag("long-operator")
@Tag("on-chart")
class OperatorTest {

    @BeforeAll
    static void install() {
        ChartRelease.install();
    }

    @Nested
    class Backups extends OperatorBackupTest {}

    @Nested
    class Capture extends OperatorCaptureTest {}

    @Nested
    class Databases extends OperatorDatabasesTest {}

    @Nested
    class Drivers extends OperatorDriversTest {}

    @Nested
    class Fleet extends OperatorFleetTest {}

    @Nested
    class Growth extends OperatorGrowthTest {}

    @Nested
    class Import extends OperatorImportTest {}

    @Nested
    class Lifecycle extends OperatorLifecycleTest {}

    @Nested
    class Maintenance extends OperatorMaintenanceTest {}

    @Nested
    class Settings extends OperatorSettingsTest {}

    @Nested
    class Upgrade extends OperatorUpgradeTest {}
}

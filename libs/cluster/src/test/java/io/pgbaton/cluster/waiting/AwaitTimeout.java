package io.pgbaton.cluster.waiting;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Raises Awaitility's default timeout of ten seconds for all tests. The unit tests run at a low CPU
 * priority next to the lab, so a correct test can take that long. The timeout only serves to end a
 * test that would otherwise wait forever.
 */
public final class AwaitTimeout implements TestExecutionListener {

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        raise();
    }

    /**
     * Raises the timeout in the caller's class loader. A {@code QuarkusTest} must call this itself,
     * because Quarkus loads a second copy of Awaitility for it.
     */
    public static void raise() {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }
}

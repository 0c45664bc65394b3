/** The decider's reports to operators: alerts, verdicts and the outlook. */
@NullMarked
package io.pgbaton.coordinator.alerts;

import org.jspecify.annotations.NullMarked;

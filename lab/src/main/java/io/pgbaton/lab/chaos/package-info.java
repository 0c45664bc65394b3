/**
 * Chaos testing: injects random but reproducible faults into a lab under client load, and verifies
 * the responses that the clients received.
 */
@NullMarked
package io.pgbaton.lab.chaos;

import org.jspecify.annotations.NullMarked;

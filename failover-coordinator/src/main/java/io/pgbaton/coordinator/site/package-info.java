/**
 * Clusters that span two data centers: determines which site is active, and performs the work that
 * each site does for the other.
 */
@NullMarked
package io.pgbaton.coordinator.site;

import org.jspecify.annotations.NullMarked;

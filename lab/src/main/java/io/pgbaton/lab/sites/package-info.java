/**
 * A two-site cluster in the lab: its cluster file, its clients, and switchovers between the sites.
 */
@NullMarked
package io.pgbaton.lab.sites;

import org.jspecify.annotations.NullMarked;

/**
 * Major version upgrades: builds, monitors and removes the servers of the other version, and
 * switches clients between the versions.
 */
@NullMarked
package io.pgbaton.coordinator.upgrade;

import org.jspecify.annotations.NullMarked;

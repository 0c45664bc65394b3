/** Maintains the record of which server is which node (docs/design/failover.md, I16). */
@NullMarked
package io.pgbaton.coordinator.identity;

import org.jspecify.annotations.NullMarked;

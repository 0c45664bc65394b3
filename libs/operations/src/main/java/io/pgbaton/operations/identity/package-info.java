/**
 * Proves which server is which node, after an address has changed (docs/design/failover.md, I16).
 */
@NullMarked
package io.pgbaton.operations.identity;

import org.jspecify.annotations.NullMarked;

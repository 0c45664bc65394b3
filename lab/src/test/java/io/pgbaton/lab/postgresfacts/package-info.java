/**
 * Verifies on a real server each assumption about PostgreSQL that the specification makes
 * (docs/design/failover.md, "Facts about PostgreSQL"). If one of these tests fails with a new
 * PostgreSQL version, reconsider the recovery step that relies on it instead of changing the test.
 */
@NullMarked
package io.pgbaton.lab.postgresfacts;

import org.jspecify.annotations.NullMarked;

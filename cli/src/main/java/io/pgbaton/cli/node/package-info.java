/** {@code pgbaton node prepare}, which runs on a database host before PostgreSQL starts. */
@NullMarked
package io.pgbaton.cli.node;

import org.jspecify.annotations.NullMarked;

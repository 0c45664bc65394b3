/** {@code pgbaton audit}: shows the audit log. */
@NullMarked
package io.pgbaton.cli.audit;

import org.jspecify.annotations.NullMarked;

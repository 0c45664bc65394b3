/** Keeps the certificate authority in its Secret, and replaces it on request. */
@NullMarked
package io.pgbaton.operator.authority;

import org.jspecify.annotations.NullMarked;

/** The certificate authority (CA) and the certificates that it issues. */
@NullMarked
package io.pgbaton.operator.pki;

import org.jspecify.annotations.NullMarked;

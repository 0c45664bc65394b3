/** Reads certificates, keys and CA certificates from PEM files, again for each new connection. */
@NullMarked
package io.pgbaton.cluster.tls;

import org.jspecify.annotations.NullMarked;

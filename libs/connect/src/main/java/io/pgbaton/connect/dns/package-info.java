/** Host name resolution that keeps working while DNS is slow or down (docs/install/dns.md). */
@NullMarked
package io.pgbaton.connect.dns;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.pgbaton.connect.bus;

import org.jspecify.annotations.NullMarked;

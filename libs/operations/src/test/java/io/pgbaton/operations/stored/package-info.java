@NullMarked
package io.pgbaton.operations.stored;

import org.jspecify.annotations.NullMarked;

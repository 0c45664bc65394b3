@NullMarked
package io.pgbaton.operations.alerts;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.pgbaton.cluster.manual;

import org.jspecify.annotations.NullMarked;

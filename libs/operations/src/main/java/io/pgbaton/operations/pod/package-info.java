/** What the PostgreSQL pods of a BatonCluster resource report to the operator. */
@NullMarked
package io.pgbaton.operations.pod;

import org.jspecify.annotations.NullMarked;

/**
 * Plans the adoption of an existing cluster: checks the prerequisites and lists the changes that
 * would be made.
 */
@NullMarked
package io.pgbaton.operations.adoption;

import org.jspecify.annotations.NullMarked;

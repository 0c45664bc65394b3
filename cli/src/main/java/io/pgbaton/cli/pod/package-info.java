/** The hidden commands that the scripts in k8s/images run. */
@NullMarked
package io.pgbaton.cli.pod;

import org.jspecify.annotations.NullMarked;

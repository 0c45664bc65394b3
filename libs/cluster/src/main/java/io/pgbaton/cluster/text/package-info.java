/** Reads the text files that users supply, in UTF-8 or UTF-16. */
@NullMarked
package io.pgbaton.cluster.text;

import org.jspecify.annotations.NullMarked;

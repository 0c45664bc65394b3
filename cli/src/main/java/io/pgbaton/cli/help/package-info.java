/** The help, man pages and shell completion, which are all generated from picocli's annotations. */
@NullMarked
package io.pgbaton.cli.help;

import org.jspecify.annotations.NullMarked;

package io.pgbaton.operator;

import io.pgbaton.cluster.text.RepeatedExceptions;
import io.quarkus.logging.LoggingFilter;

/** Registers the filter that {@code quarkus.log.console.filter} names. */
@LoggingFilter(name = "repeated-exceptions")
public final class LogFilter extends RepeatedExceptions {}

package io.pgbaton.operations.apply;

/** The result of checking a cluster file: admitted or refused. */
public sealed interface Checked permits Admitted, Refused {}

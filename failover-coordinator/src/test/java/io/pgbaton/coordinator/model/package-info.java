/**
 * A model checker for the recovery. It runs the production code, step by step and in every order of
 * events, against simulated PostgreSQL nodes and a simulated etcd (docs/design/model.md).
 */
@NullMarked
package io.pgbaton.coordinator.model;

import org.jspecify.annotations.NullMarked;

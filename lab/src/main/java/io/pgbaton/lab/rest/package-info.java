/** Measures the idle resource usage of a lab's components, with one cluster or many. */
@NullMarked
package io.pgbaton.lab.rest;

import org.jspecify.annotations.NullMarked;

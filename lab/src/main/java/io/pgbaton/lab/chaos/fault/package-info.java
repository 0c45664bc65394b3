/**
 * The faults that can be injected into the lab's hosts, links and servers, and how each is removed.
 */
@NullMarked
package io.pgbaton.lab.chaos.fault;

import org.jspecify.annotations.NullMarked;

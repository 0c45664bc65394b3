/** The configurator's records in etcd: applied epochs, pauses, claims and manual changes. */
@NullMarked
package io.pgbaton.pools.adapter.store;

import org.jspecify.annotations.NullMarked;

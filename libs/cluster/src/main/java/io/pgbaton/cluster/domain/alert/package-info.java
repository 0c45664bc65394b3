/** The catalogue of alerts, and their stored form. */
@NullMarked
package io.pgbaton.cluster.domain.alert;

import org.jspecify.annotations.NullMarked;

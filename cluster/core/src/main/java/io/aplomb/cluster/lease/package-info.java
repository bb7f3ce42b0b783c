/**
 * The heartbeat and lease protocol, which the watchdog process of each node runs. It decides until
 * when the node may run resources, and which other nodes a majority of the voters no longer hears.
 * See docs/internals/safety.md. Pure.
 */
@NullMarked
package io.aplomb.cluster.lease;

import org.jspecify.annotations.NullMarked;

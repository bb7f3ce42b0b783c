/**
 * The composition of the watchdog process from the cluster's lease and VRRP, and the daemon's side
 * of VRRP.
 */
@NullMarked
package io.aplomb.daemon.watchdog;

import org.jspecify.annotations.NullMarked;

/** Tracked items and their effect on a router's priority and fault state. */
@NullMarked
package io.aplomb.vip.vrrp.track;

import org.jspecify.annotations.NullMarked;

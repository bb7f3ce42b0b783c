/**
 * State machines for virtual routers and sync groups. They take events and the current time and
 * return effects.
 */
@NullMarked
package io.aplomb.vip.vrrp.router;

import org.jspecify.annotations.NullMarked;

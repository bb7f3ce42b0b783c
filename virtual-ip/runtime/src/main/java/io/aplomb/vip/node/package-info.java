/** Virtual IPs on the real network: adverts, addresses, neighbours, the guard. */
@NullMarked
package io.aplomb.vip.node;

import org.jspecify.annotations.NullMarked;

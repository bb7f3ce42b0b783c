/**
 * Netlink clients for links, addresses and routes (rtnetlink(7)), connection tracking and process
 * events.
 */
@NullMarked
package io.aplomb.linux.netlink;

import org.jspecify.annotations.NullMarked;

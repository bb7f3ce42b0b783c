/**
 * Runtime for virtual IPs: advert sockets, addresses and routes, neighbour announcements, tracking,
 * notifications and cleanup after a crash.
 */
@NullMarked
package io.aplomb.vip.node;

import org.jspecify.annotations.NullMarked;

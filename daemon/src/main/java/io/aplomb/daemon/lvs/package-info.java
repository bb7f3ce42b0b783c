/** Serves keepalived virtual servers with the load balancer where the kernel cannot. */
@NullMarked
package io.aplomb.daemon.lvs;

import org.jspecify.annotations.NullMarked;

/**
 * Generic netlink client for IPVS, the kernel's load balancer (ipvsadm(8), {@code
 * <linux/ip_vs.h>}). Many kernels lack IPVS, in which case {@link io.aplomb.linux.ipvs.Ipvs#open}
 * returns empty.
 */
@NullMarked
package io.aplomb.linux.ipvs;

import org.jspecify.annotations.NullMarked;

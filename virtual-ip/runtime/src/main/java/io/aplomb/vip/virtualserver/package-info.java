/**
 * Runtime for virtual servers: health checks, and the IPVS or nftables configuration that follows
 * their results.
 */
@NullMarked
package io.aplomb.vip.virtualserver;

import org.jspecify.annotations.NullMarked;

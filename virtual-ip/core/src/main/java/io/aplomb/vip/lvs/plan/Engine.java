package io.aplomb.vip.lvs.plan;

/** Kernel facility that forwards the packets of a virtual server. */
public enum Engine {
    /** The kernel's load balancer, which supports all options. */
    IPVS,
    /**
     * The kernel's packet filter, which is more widely available but cannot count connections per
     * server.
     */
    NFTABLES
}

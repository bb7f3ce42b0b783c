package io.aplomb.vip.report;

import io.aplomb.api.platform.MachinePart.VirtualIpPart;
import io.aplomb.vip.vrrp.router.VirtualAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Conversion of this machine's virtual IPs to entries of the platform snapshot. */
public final class VirtualIpParts {

    private VirtualIpParts() {}

    /** Returns the entries in configuration order. */
    public static List<VirtualIpPart> of(NodeReport node) {
        return node.routers().stream().map(router -> of(node, router)).toList();
    }

    private static VirtualIpPart of(NodeReport node, RouterReport router) {
        return new VirtualIpPart(
                router.name(),
                Words.state(router.status().state()),
                router.status().priority(),
                router.addressInterface(),
                router.config().held().stream().map(VirtualIpParts::text).toList(),
                TimeUnit.NANOSECONDS.toMillis(node.sinceWallNs(router)));
    }

    private static String text(VirtualAddress address) {
        return address.address() + "/" + address.prefixBits();
    }
}

package io.aplomb.vip.report;

import io.aplomb.api.platform.MachineStatus.VirtualIpStatus;
import io.aplomb.vip.vrrp.router.VirtualAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Conversion of this machine's virtual IPs to entries of the platform snapshot. */
public final class VirtualIpStatuses {

    private VirtualIpStatuses() {}

    /** Returns the entries in configuration order. */
    public static List<VirtualIpStatus> of(NodeReport node) {
        return node.routers().stream().map(router -> of(node, router)).toList();
    }

    private static VirtualIpStatus of(NodeReport node, RouterReport router) {
        return new VirtualIpStatus(
                router.name(),
                KeepalivedFormat.state(router.status().state()),
                router.status().priority(),
                router.addressInterface(),
                router.config().allAddresses().stream().map(VirtualIpStatuses::text).toList(),
                TimeUnit.NANOSECONDS.toMillis(node.sinceWallNs(router)));
    }

    private static String text(VirtualAddress address) {
        return address.address() + "/" + address.prefixBits();
    }
}

package io.aplomb.vip.node;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Network;
import io.aplomb.linux.netlink.RouteKey;
import io.aplomb.linux.netlink.Routes;
import io.aplomb.linux.netlink.Rules;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VrrpConfig;
import java.io.Closeable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kernel network state that the local Masters own: addresses, routes, rules and the {@code
 * no_accept} filter. Not thread-safe.
 */
record OwnedNetworkState(
        HeldAddresses addresses, HeldRoutes routes, HeldRules rules, AcceptFilter filter)
        implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(OwnedNetworkState.class);

    /**
     * Creates an empty state, removing what a killed predecessor left.
     *
     * @throws SystemCallException with EPERM if CAP_NET_ADMIN is missing, or from {@link
     *     AcceptFilter#prepare} if {@code no_accept} is configured
     */
    static OwnedNetworkState open(Network network, VrrpConfig config) throws SystemCallException {
        AddressCleanupProcess cleanup = AddressCleanupProcess.start();
        HeldAddresses addresses = new HeldAddresses(network, cleanup);
        HeldRoutes routes = new HeldRoutes(Routes.open(), cleanup);
        for (InterfaceAddress leftover : addresses.removeLeftovers()) {
            LOG.warn("{}: left by a process that was killed; removed", leftover.address());
        }
        for (RouteKey leftover : routes.removeLeftovers()) {
            LOG.warn("{}: left by a process that was killed; removed", leftover);
        }
        HeldRules rules = new HeldRules(Rules.open(), cleanup);
        int leftRules = rules.removeLeftovers();
        if (leftRules > 0) {
            LOG.warn("{} rules left by a process that was killed; removed", leftRules);
        }
        AcceptFilter filter = new AcceptFilter(config.global().nftablesTable());
        if (!config.instances().stream().allMatch(Instance::accept)) {
            filter.prepare();
        }
        return new OwnedNetworkState(addresses, routes, rules, filter);
    }

    /** Renews the address lifetimes and restores missing addresses and routes. */
    void renew() {
        try {
            addresses.renew();
        } catch (SystemCallException e) {
            LOG.error("cannot renew the virtual addresses: {}", e.getMessage());
        }
        routes.renew();
        rules.renew();
    }

    /** Removes all routes, addresses and filter rules. */
    @Override
    public void close() {
        rules.close();
        routes.close();
        addresses.close();
        filter.close();
    }
}

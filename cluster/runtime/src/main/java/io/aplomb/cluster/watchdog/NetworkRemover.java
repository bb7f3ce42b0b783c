package io.aplomb.cluster.watchdog;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Link;
import io.aplomb.linux.netlink.Network;
import io.aplomb.linux.netlink.Routes;
import java.io.Closeable;
import java.util.List;

/** Removes addresses and routes from the kernel without starting a process. Not thread-safe. */
final class NetworkRemover implements Closeable {

    private final Network network;
    private final Routes routes;

    private NetworkRemover(Network network, Routes routes) {
        this.network = network;
        this.routes = routes;
    }

    static NetworkRemover open() throws SystemCallException {
        return new NetworkRemover(Network.open(), Routes.open());
    }

    /**
     * Removes all the given addresses and routes. Those that are already absent are ignored.
     *
     * @throws SystemCallException the first failure, such as EPERM without CAP_NET_ADMIN; the other
     *     removals are still attempted
     */
    void remove(List<LeasedResource.Removal> removals) throws SystemCallException {
        SystemCallException first = null;
        for (LeasedResource.Removal removal : removals) {
            try {
                switch (removal) {
                    case LeasedResource.Address address -> remove(address);
                    case LeasedResource.RouteRemoval(var route) -> routes.remove(route);
                }
            } catch (SystemCallException refused) {
                first = first == null ? refused : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    private void remove(LeasedResource.Address wanted) throws SystemCallException {
        for (InterfaceAddress address : network.addresses()) {
            if (address.address().ip().equals(wanted.ip())
                    && (wanted.device().isEmpty() || isOn(address, wanted.device()))) {
                network.removeAddress(address);
            }
        }
    }

    private boolean isOn(InterfaceAddress address, String device) throws SystemCallException {
        return network.link(device).map(Link::index).orElse(-1) == address.linkIndex();
    }

    @Override
    public void close() {
        network.close();
        routes.close();
    }
}

package io.aplomb.vip.node;

import io.aplomb.base.net.HostAddress;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.AddressOptions;
import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Network;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Virtual addresses that this process has added to interfaces. Three mechanisms prevent a dead or
 * hung process from leaving one behind: the {@link AddressCleanupProcess} removes it when the
 * process dies, the kernel removes it unless its lifetime is renewed, and the next start removes
 * all addresses marked with {@link #PROTOCOL}.
 *
 * <p>Not thread-safe. Requires CAP_NET_ADMIN.
 */
final class HeldAddresses implements Closeable {

    /** IFA_PROTO value that marks Aplomb's addresses. The kernel does not interpret it. */
    static final int PROTOCOL = 0xba;

    private final Network network;
    private final AddressCleanupProcess cleanup;
    private final Map<InterfaceAddress, Held> held = new LinkedHashMap<>();

    /**
     * Settings of a held address.
     *
     * @param setNs the time at which its preferred lifetime started
     */
    private record Held(String device, AddressOptions options, long lifetimeS, long setNs) {

        /**
         * Returns the options with the remaining preferred lifetime, which a renewal does not
         * restart.
         */
        AddressOptions currentOptions() {
            if (options.preferredS() == AddressOptions.FOREVER) {
                return options;
            }
            long elapsedS = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - setNs);
            return options.withPreferred(Math.max(0, options.preferredS() - elapsedS));
        }
    }

    HeldAddresses(Network network, AddressCleanupProcess cleanup) {
        this.network = network;
        this.cleanup = cleanup;
    }

    /** Removes addresses left by a predecessor that could not clean up. */
    List<InterfaceAddress> removeLeftovers() throws SystemCallException {
        List<InterfaceAddress> removed = new ArrayList<>();
        for (InterfaceAddress address : network.addresses()) {
            if (address.protocol() == PROTOCOL && !held.containsKey(address)) {
                network.removeAddress(address);
                removed.add(address);
            }
        }
        return removed;
    }

    /**
     * Adds an address to an interface. An existing one is renewed, or replaced if its options
     * changed, because the kernel cannot modify most options.
     *
     * @param lifetimeS seconds after which the kernel removes it unless {@link #renew} is called
     */
    void add(
            int linkIndex,
            String device,
            HostAddress address,
            AddressOptions options,
            long lifetimeS)
            throws SystemCallException {
        InterfaceAddress key = new InterfaceAddress(linkIndex, address, PROTOCOL);
        Held former = held.get(key);
        long setNs = System.nanoTime();
        if (former == null) {
            // Register first: a crash between the two calls then causes a harmless removal instead
            // of a leftover.
            cleanup.register(address, options.peer(), device);
        } else if (former.options().equals(options)) {
            setNs = former.setNs();
        } else {
            network.removeAddress(key);
            cleanup.unregister(address, former.options().peer(), device);
            cleanup.register(address, options.peer(), device);
        }
        Held next = new Held(device, options, lifetimeS, setNs);
        network.setAddress(key, next.currentOptions(), lifetimeS);
        held.put(key, next);
    }

    /** Unregisters an address from the cleanup process after {@link #add} failed. */
    void discardFailed(int linkIndex, String device, HostAddress address, AddressOptions options) {
        if (!held.containsKey(new InterfaceAddress(linkIndex, address, PROTOCOL))) {
            cleanup.unregister(address, options.peer(), device);
        }
    }

    /** Removes an address. */
    void remove(int linkIndex, HostAddress address) throws SystemCallException {
        InterfaceAddress key = new InterfaceAddress(linkIndex, address, PROTOCOL);
        network.removeAddress(key);
        Held removed = held.remove(key);
        if (removed != null) {
            cleanup.unregister(address, removed.options().peer(), removed.device());
        }
    }

    /** Renews all lifetimes, which also restores addresses that were removed externally. */
    void renew() throws SystemCallException {
        for (Map.Entry<InterfaceAddress, Held> entry : held.entrySet()) {
            Held settings = entry.getValue();
            if (settings.lifetimeS() > 0) {
                network.setAddress(entry.getKey(), settings.currentOptions(), settings.lifetimeS());
            }
        }
    }

    /** Removes all addresses and stops the cleanup process. */
    @Override
    public void close() {
        for (InterfaceAddress address : List.copyOf(held.keySet())) {
            try {
                remove(address.linkIndex(), address.address());
            } catch (SystemCallException e) {
                // The kernel removes the address when its lifetime expires.
                held.remove(address);
            }
        }
        cleanup.close();
    }
}

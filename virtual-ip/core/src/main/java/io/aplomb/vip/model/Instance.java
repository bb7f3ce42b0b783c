package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Configuration of one virtual router: a {@code vrrp_instance} block.
 *
 * @param interfaceName may be null only with unicast
 * @param virtualRouterId 1 to 255
 * @param priority 1 to 255, where 255 denotes the address owner
 * @param advertIntervalNs 1 to 255 whole seconds in version 2; whole centiseconds up to 40.95 s in
 *     version 3
 * @param version 2 (RFC 3768) or 3 (RFC 9568)
 * @param v6 the family of the adverts and of {@code addresses}
 * @param authentication null for none; version 2 only
 * @param addresses the addresses listed in adverts
 * @param excludedAddresses addresses of any family that are added and removed with the others but
 *     not advertised
 * @param sourceAddress source of the adverts, or null for the interface's address
 * @param trackSource {@code track_src_ip}: enter the fault state if the source address is lost
 * @param trackInterface whether to enter the fault state if the instance's interface goes down
 *     (false for {@code dont_track_primary})
 * @param virtualMac null if the addresses are assigned to the interface itself
 * @param accept whether a master that is not the address owner accepts packets for the addresses
 * @param promoteSecondaries whether to configure the interface so that removing one address keeps
 *     the others
 */
public record Instance(
        String name,
        State initialState,
        @Nullable String interfaceName,
        int virtualRouterId,
        int priority,
        long advertIntervalNs,
        int version,
        boolean v6,
        @Nullable Authentication authentication,
        List<VirtualAddress> addresses,
        List<VirtualAddress> excludedAddresses,
        List<VirtualRoute> routes,
        List<VirtualRule> rules,
        Transport transport,
        @Nullable IpAddress sourceAddress,
        boolean trackSource,
        boolean trackInterface,
        Tracking tracking,
        Preemption preemption,
        Protocol protocol,
        Announcements announcements,
        @Nullable VirtualMac virtualMac,
        boolean accept,
        boolean promoteSecondaries,
        Notifications notifications,
        SourcePosition position) {

    public Instance {
        addresses = List.copyOf(addresses);
        excludedAddresses = List.copyOf(excludedAddresses);
        routes = List.copyOf(routes);
        rules = List.copyOf(rules);
    }

    /** Returns a copy with other tracked items. */
    public Instance withTracking(Tracking other) {
        return new Instance(
                name,
                initialState,
                interfaceName,
                virtualRouterId,
                priority,
                advertIntervalNs,
                version,
                v6,
                authentication,
                addresses,
                excludedAddresses,
                routes,
                rules,
                transport,
                sourceAddress,
                trackSource,
                trackInterface,
                other,
                preemption,
                protocol,
                announcements,
                virtualMac,
                accept,
                promoteSecondaries,
                notifications,
                position);
    }

    /** Initial state of an instance. */
    public enum State {
        /** Listens for a master before becoming master. */
        BACKUP,
        /** Becomes master as soon as the protocol allows. */
        MASTER
    }

    /**
     * Authentication by clear-text password (RFC 2338 section 5.3.6) or IPsec AH.
     *
     * @param password 1 to 8 bytes, one character each
     */
    public record Authentication(Type type, String password) {

        /** Value of the {@code Auth Type} field. */
        public enum Type {
            PASS,
            AH
        }
    }

    /** Settings for preempting a master of lower priority. */
    public record Preemption(boolean enabled, long delayNs) {}

    /**
     * Options that vary the protocol.
     *
     * @param downTimerAdverts number of missed adverts after which the master is considered down; 3
     *     in the RFCs
     * @param answerLowerPriority whether a master immediately answers a lower-priority advert with
     *     its own (false for {@code lower_prio_no_advert}, as the RFCs specify)
     * @param answerHigherPriority {@code higher_prio_send_advert}: a master that receives a
     *     higher-priority advert sends one more advert before yielding
     * @param checkAddressesOnce {@code skip_check_adv_addr}: check the advertised addresses only
     *     once per master
     * @param strict {@code vrrp_strict}: forbid everything that the RFCs do not allow
     */
    public record Protocol(
            int downTimerAdverts,
            boolean answerLowerPriority,
            boolean answerHigherPriority,
            boolean checkAddressesOnce,
            boolean strict) {}
}

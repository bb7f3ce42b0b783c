package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNullElse;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.cache.vcl.syntax.Declaration;
import io.aplomb.cache.vcl.syntax.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** An access control list. The most specific entry that contains an address decides. Immutable. */
final class Acl {
    private static final Pattern SHORT_V4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){0,2}");

    /** Whether each network is allowed. */
    private final Map<IpNetwork, Boolean> networks = new HashMap<>();

    /** The lengths of the masks in use, longest first. */
    private final int[] prefixes;

    /**
     * @throws VclException if an entry is malformed, unknown or contradicts another
     */
    Acl(Declaration.Acl declaration, VclHost host) {
        for (Declaration.AclEntry entry : declaration.entries()) {
            for (IpNetwork network : networks(entry, declaration.pedantic(), host)) {
                Boolean before = networks.put(network, !entry.negated());
                if (before != null && before == entry.negated()) {
                    throw entry.address().error("the ACL both includes and excludes " + network);
                }
            }
        }
        prefixes =
                networks.keySet().stream()
                        .map(IpNetwork::prefixBits)
                        .distinct()
                        .sorted(Comparator.reverseOrder())
                        .mapToInt(Integer::intValue)
                        .toArray();
    }

    boolean matches(IpAddress address) {
        for (int prefix : prefixes) {
            Boolean allowed =
                    prefix > address.widthBits()
                            ? null
                            : networks.get(new IpNetwork(address.masked(prefix), prefix));
            if (allowed != null) {
                return allowed;
            }
        }
        return false;
    }

    private static List<IpNetwork> networks(
            Declaration.AclEntry entry, boolean pedantic, VclHost host) {
        Token at = entry.address();
        String[] parts = at.text().split("/", 2);
        if (parts.length == 2 && entry.mask() != null) {
            throw at.error("this entry has two masks");
        }
        String maskText =
                parts.length == 2 ? parts[1] : entry.mask() == null ? null : entry.mask().text();
        String name = parts[0];
        if (SHORT_V4.matcher(name).matches()) {
            int bytes = name.split("\\.", -1).length;
            name += ".0".repeat(4 - bytes);
            maskText = requireNonNullElse(maskText, String.valueOf(bytes * Byte.SIZE));
        }
        IpAddress numeric = IpAddress.parse(name);
        List<IpAddress> addresses = numeric != null ? List.of(numeric) : host.resolve(name);
        if (addresses.isEmpty() && !entry.optional()) {
            throw at.error(
                    "cannot resolve '" + name + "'",
                    "an entry in parentheses is ignored if its name does not resolve");
        }
        if (maskText != null && addresses.stream().map(IpAddress::v6).distinct().count() > 1) {
            throw at.error(
                    "a mask cannot apply to both the IPv4 and the IPv6 addresses of '"
                            + name
                            + "'");
        }
        List<IpNetwork> result = new ArrayList<>();
        for (IpAddress address : addresses) {
            result.add(
                    maskText == null
                            ? IpNetwork.of(address)
                            : masked(address, maskText, pedantic, at));
        }
        return result;
    }

    private static IpNetwork masked(
            IpAddress address, String maskText, boolean pedantic, Token at) {
        Long mask = Numbers.integer(maskText);
        if (mask == null || mask < 0 || mask > address.widthBits()) {
            throw at.error("the mask must be between 0 and " + address.widthBits());
        }
        IpAddress network = address.masked(mask.intValue());
        if (pedantic && !network.equals(address)) {
            throw at.error(
                    "the address has bits outside its mask",
                    "write \"" + network + "\"/" + mask + ", or give the ACL the flag -pedantic");
        }
        return new IpNetwork(network, mask.intValue());
    }
}

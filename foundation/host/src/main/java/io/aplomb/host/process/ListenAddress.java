package io.aplomb.host.process;

import io.aplomb.base.net.IpAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** Parser for listening addresses such as {@code 127.0.0.1:9165} and {@code [::1]:9165}. */
public final class ListenAddress {

    private static final int MAX_PORT = 0xffff;

    private ListenAddress() {}

    /** Parses an IP address and port. Returns empty for anything else, including host names. */
    public static Optional<InetSocketAddress> parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = text.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
        IpAddress ip = IpAddress.parse(host);
        String port = text.substring(colon + 1);
        if (ip == null || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new InetSocketAddress(
                            InetAddress.getByAddress(ip.toBytes()), Integer.parseInt(port)));
        } catch (UnknownHostException impossible) {
            throw new AssertionError("an address has 4 or 16 bytes", impossible);
        }
    }
}

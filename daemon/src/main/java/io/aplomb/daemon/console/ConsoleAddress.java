package io.aplomb.daemon.console;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Formats the console's address for display. */
final class ConsoleAddress {

    private ConsoleAddress() {}

    /** Returns {@code 127.0.0.1:8404} or {@code [::1]:8404}. */
    static String text(InetSocketAddress address) {
        return text(address.getAddress().getHostAddress()) + ":" + address.getPort();
    }

    /** Returns the URL to open in a browser. */
    static String url(InetSocketAddress address, boolean encrypted) {
        String host =
                address.getAddress().isAnyLocalAddress()
                        ? ownName()
                        : address.getAddress().getHostAddress();
        return "%s://%s:%d/".formatted(encrypted ? "https" : "http", text(host), address.getPort());
    }

    private static String text(String host) {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    private static String ownName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            return InetAddress.getLoopbackAddress().getHostAddress();
        }
    }
}

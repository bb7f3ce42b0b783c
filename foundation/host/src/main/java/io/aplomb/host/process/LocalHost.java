package io.aplomb.host.process;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** This machine as the resolver knows it. */
public final class LocalHost {
    private LocalHost() {}

    /** Returns the host name, or {@code localhost} if it does not resolve. May block. */
    public static String name() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException _) {
            return "localhost";
        }
    }
}

package io.aplomb.doctor.facts;

import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * A port of this machine that is taken for TCP.
 *
 * @param address null for all addresses
 * @param pid 0 where this user may not know it
 * @param program its name; empty where this user may not know it
 */
public record Listener(@Nullable IpAddress address, int port, int pid, String program) {

    /** Whether somebody who wants this address and port cannot have them. */
    public boolean bars(@Nullable IpAddress wanted, int wantedPort) {
        return port == wantedPort && (address == null || wanted == null || address.equals(wanted));
    }
}

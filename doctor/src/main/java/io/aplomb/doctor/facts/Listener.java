package io.aplomb.doctor.facts;

import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * A listening TCP socket on this machine.
 *
 * @param address null for the wildcard address
 * @param pid 0 if not visible to this user
 * @param program the process name; empty if not visible to this user
 */
public record Listener(@Nullable IpAddress address, int port, int pid, String program) {

    /** Returns whether this socket prevents binding the given address and port. */
    public boolean conflictsWith(@Nullable IpAddress otherAddress, int otherPort) {
        return port == otherPort
                && (address == null || otherAddress == null || address.equals(otherAddress));
    }
}

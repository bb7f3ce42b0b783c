package io.aplomb.doctor.facts;

import io.aplomb.base.net.IpAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A listening TCP socket on this machine.
 *
 * @param address null for the wildcard address
 * @param pids the processes that hold it, as far as this user can see them
 * @param program the name of the first of these processes; empty if there is none
 */
public record Listener(@Nullable IpAddress address, int port, List<Integer> pids, String program) {
    public Listener {
        pids = List.copyOf(pids);
    }

    /** Returns whether this socket prevents binding the given address and port. */
    public boolean conflictsWith(@Nullable IpAddress otherAddress, int otherPort) {
        return port == otherPort
                && (address == null || otherAddress == null || address.equals(otherAddress));
    }
}

package io.aplomb.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks for the effective capabilities of this process (capabilities(7)). */
public final class Capabilities {

    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String EFFECTIVE = "CapEff:";

    /** The capabilities that Aplomb may need. */
    public enum Capability {
        /** Addresses, links, routes, packet filters. */
        CAP_NET_ADMIN(12),
        /** Raw and packet sockets. */
        CAP_NET_RAW(13),
        /** Real-time scheduling. */
        CAP_SYS_NICE(23);

        private final int bit;

        Capability(int bit) {
            this.bit = bit;
        }
    }

    private Capabilities() {}

    /**
     * Returns those of the given capabilities that the process lacks, in argument order.
     *
     * @throws IOException if /proc cannot be read
     */
    public static List<Capability> missing(Capability... wanted) throws IOException {
        long effective = effective(Files.readAllLines(STATUS));
        List<Capability> missing = new ArrayList<>();
        for (Capability capability : wanted) {
            if ((effective >>> capability.bit & 1) == 0) {
                missing.add(capability);
            }
        }
        return missing;
    }

    private static long effective(List<String> status) throws IOException {
        for (String line : status) {
            if (line.startsWith(EFFECTIVE)) {
                return Long.parseUnsignedLong(line.substring(EFFECTIVE.length()).strip(), 16);
            }
        }
        throw new IOException(STATUS + " has no line " + EFFECTIVE);
    }
}

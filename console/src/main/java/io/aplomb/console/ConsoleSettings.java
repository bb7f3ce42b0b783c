package io.aplomb.console;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Immutable settings of the console server.
 *
 * @param address the listening address; port 0 selects a free port
 * @param tls empty for plain HTTP, which is meant for loopback addresses
 * @param directory the directory for tokens and the audit log; created if missing
 * @param names host names to accept besides IP addresses, {@code localhost} and the machine's own
 *     name
 */
public record ConsoleSettings(
        InetSocketAddress address, Optional<SSLContext> tls, Path directory, List<String> names) {

    public ConsoleSettings {
        names = List.copyOf(names);
    }
}

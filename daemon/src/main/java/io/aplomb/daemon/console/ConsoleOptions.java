package io.aplomb.daemon.console;

import io.aplomb.host.process.ListenAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Immutable options of the console, from its command line or from console.conf.
 *
 * @param certificate a PEM file with the certificate and its key; empty for the default
 * @param hosts further host names to accept in requests
 */
public record ConsoleOptions(
        InetSocketAddress address, Optional<Path> certificate, List<String> hosts) {
    /** The options that apply if none is given. */
    public static final ConsoleOptions DEFAULT =
            new ConsoleOptions(
                    ListenAddress.parse(ConsoleSpec.DEFAULT_ADDRESS).orElseThrow(),
                    Optional.empty(),
                    List.of());

    public ConsoleOptions {
        hosts = List.copyOf(hosts);
    }
}

package io.aplomb.cache.varnishd;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which Varnish's tools reach the cache: the options {@code -n}, {@code -S}, {@code -T}
 * and {@code -M}. Everything that needs privileges is done in the constructor. Not thread-safe.
 */
final class Management implements AutoCloseable {
    private @Nullable WorkingDirectory directory;
    private @Nullable ManagementPort port;
    private @Nullable InetSocketAddress peer;
    private @Nullable ManagementDialer dialer;
    private byte @Nullable [] secret;

    Management(Options options, PrintStream err) throws CommandException, IOException {
        try {
            openDirectory(options, err);
            boolean secured = readSecret(options);
            if (!secured && (options.has('T') || options.has('M'))) {
                throw new CommandException("there is no place for a secret; give -n or -S");
            }
            // A port that nobody asked for must not be open to every local user.
            String address =
                    options.value('T')
                            .orElse(secret != null && directory != null ? "localhost:0" : "none");
            if (!address.equals("none")) {
                listen(address);
            }
            if (options.has('M')) {
                peer = address(options.value('M').orElseThrow());
            }
        } catch (CommandException | IOException e) {
            close();
            throw e;
        }
    }

    /** A cache that was not given a directory also runs without the default one. */
    private void openDirectory(Options options, PrintStream err) throws CommandException {
        try {
            directory = WorkingDirectory.open(options.value('n').orElse("varnishd"));
            if (options.tuning.getOrDefault("debug", "").contains("+vtc_mode")) {
                directory.publishLog();
            }
            if (options.has('i')) {
                directory.publishOption("-i", options.value('i').orElseThrow());
            }
        } catch (IOException e) {
            if (options.has('n')) {
                throw new CommandException("-n: " + e.getMessage(), e);
            }
            err.println(
                    "Notice: varnishadm and varnishstat will not find this cache: "
                            + e.getMessage());
        }
    }

    /** Returns false if a secret is needed and there is none. */
    private boolean readSecret(Options options) throws IOException {
        String name = options.value('S').orElse(null);
        if ("none".equals(name)) {
            return true;
        }
        Path file =
                name != null ? Path.of(name) : directory != null ? directory.createSecret() : null;
        if (file == null) {
            return false;
        }
        secret = Files.readAllBytes(file);
        if (directory != null) {
            directory.publishOption("-S", file.toAbsolutePath().toString());
        }
        return true;
    }

    private void listen(String address) throws CommandException {
        try {
            port = new ManagementPort(address(address));
            if (directory != null) {
                directory.publishOption(
                        "-T",
                        port.address().getAddress().getHostAddress()
                                + " "
                                + port.address().getPort()
                                + "\n");
            }
        } catch (IOException e) {
            throw new CommandException("-T " + address + ": " + e, e);
        }
    }

    private static InetSocketAddress address(String text) throws CommandException {
        Listen listen = Listen.parse(text, 0);
        if (listen.isUnix() || listen.socketAddress().isUnresolved()) {
            throw new CommandException(text + ": expected address:port");
        }
        return listen.socketAddress();
    }

    /** Returns null without a working directory. */
    @Nullable SharedCounters publishCounters(CacheService service, Programs programs)
            throws IOException {
        return directory == null ? null : new SharedCounters(directory, service, programs);
    }

    /** Starts to take commands. */
    ManagementProtocol start(Commands commands) {
        ManagementProtocol protocol = new ManagementProtocol(secret, commands);
        if (port != null) {
            port.start(protocol);
        }
        if (peer != null) {
            dialer = new ManagementDialer(peer, protocol);
        }
        return protocol;
    }

    @Override
    public void close() throws IOException {
        if (dialer != null) {
            dialer.close();
        }
        if (port != null) {
            port.close();
        }
        if (directory != null) {
            directory.close();
        }
    }
}

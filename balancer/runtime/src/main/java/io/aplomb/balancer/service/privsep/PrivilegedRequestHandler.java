package io.aplomb.balancer.service.privsep;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.service.cli.ConfigurationFiles;
import io.aplomb.balancer.tls.LoadedTlsContexts;
import io.aplomb.balancer.tls.PrivilegedFileCollector;
import io.aplomb.balancer.tls.PrivilegedFileSet;
import io.aplomb.balancer.transport.BindFailure;
import io.aplomb.balancer.transport.BoundSockets;
import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.linux.DescriptorPassing;
import io.aplomb.linux.PathTrustCheck;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Handles one request of the {@link PrivilegedClient}, as root, in a short-lived process. The
 * configuration determines what may be returned; the request, which a compromised proxy may have
 * written, only selects from that.
 *
 * @param trustCheck checks that the proxy's user cannot alter a path
 * @param loops the number of the proxy's event loops
 * @param names the configuration's files and directories
 * @param configuration loads them; empty if they have errors
 */
public record PrivilegedRequestHandler(
        PathTrustCheck trustCheck,
        int loops,
        List<Path> names,
        Supplier<Optional<ProxyConfig>> configuration) {

    private static final int STANDARD_OUTPUT = 1;

    /** The exit status that timeout(1) uses. */
    private static final int TIMED_OUT = 124;

    /**
     * Writes the response to standard output.
     *
     * @throws IOException with the reason, if the request is refused
     */
    public void run(String request) throws IOException {
        CompletableFuture.delayedExecutor(
                        PrivilegedProtocol.WORKER_TIMEOUT_S, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(TIMED_OUT));
        checkConfiguration();
        List<String> arguments = List.of(request.split(" ", -1));
        switch (arguments.getFirst()) {
            case PrivilegedProtocol.FILES -> sendFiles();
            case PrivilegedProtocol.SOCKETS -> sendSockets(new HashSet<>(arguments));
            default -> throw new IOException("the program on the disk is of another version");
        }
    }

    /**
     * Verifies that every configuration file is trusted. Omitting one could change the meaning of
     * the rest.
     */
    private void checkConfiguration() throws IOException {
        List<Path> files = new ArrayList<>();
        var _ =
                PrivilegedFileCollector.of(
                        trustCheck, () -> names.forEach(name -> files.addAll(filesOf(name))));
        for (Path file : files) {
            var _ = trustCheck.resolve(file);
        }
    }

    private static List<Path> filesOf(Path name) {
        try {
            return ConfigurationFiles.current(name);
        } catch (IOException unreadable) {
            return List.of(name);
        }
    }

    private void sendFiles() throws IOException {
        PrivilegedFileSet fileSet =
                PrivilegedFileCollector.of(
                        trustCheck, () -> configuration.get().ifPresent(LoadedTlsContexts::survey));
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        fileSet.write(new DataOutputStream(all));
        send(PrivilegedProtocol.DATA, all.toByteArray(), List.of());
    }

    private void sendSockets(Set<String> requested) throws IOException {
        List<Bind> binds = new ArrayList<>();
        var _ =
                PrivilegedFileCollector.of(
                        trustCheck,
                        () ->
                                configuration
                                        .get()
                                        .map(PrivilegedRequestHandler::binds)
                                        .ifPresent(binds::addAll));
        if (binds.isEmpty()) {
            throw new IOException("the configuration does not load without the withheld files");
        }
        for (Bind bind : binds) {
            if (BoundSockets.isSupported(bind) && requested.remove(BoundSockets.name(bind))) {
                sendSockets(bind);
            }
        }
    }

    private void sendSockets(Bind bind) throws IOException {
        try {
            List<Integer> bound = BoundSockets.bind(bind, loops);
            for (int socket : bound) {
                send(
                        PrivilegedProtocol.SOCKET,
                        BoundSockets.name(bind).getBytes(UTF_8),
                        List.of(socket));
            }
            SocketTransfer.closeAll(bound);
        } catch (BindFailure refused) {
            send(PrivilegedProtocol.DATA, (refused.getMessage() + "\n").getBytes(UTF_8), List.of());
        }
    }

    private static List<Bind> binds(ProxyConfig config) {
        List<Bind> binds = new ArrayList<>();
        for (var proxy : config.proxies()) {
            if (proxy.frontend() != null && !proxy.disabled()) {
                binds.addAll(proxy.frontend().binds());
            }
        }
        for (var peers : config.peers().values()) {
            if (peers.bind() != null) {
                binds.add(peers.bind());
            }
        }
        config.logs().forwards().forEach(section -> binds.addAll(section.binds()));
        config.global().statsSockets().forEach(socket -> binds.add(socket.bind()));
        return binds;
    }

    private static void send(byte kind, byte[] content, List<Integer> descriptors)
            throws IOException {
        int payloadBytes = PrivilegedProtocol.PACKET_BYTES - 1;
        for (int from = 0; from < content.length; from += payloadBytes) {
            byte[] packet = new byte[1 + Math.min(payloadBytes, content.length - from)];
            packet[0] = kind;
            System.arraycopy(content, from, packet, 1, packet.length - 1);
            DescriptorPassing.send(STANDARD_OUTPUT, packet, descriptors);
        }
    }
}

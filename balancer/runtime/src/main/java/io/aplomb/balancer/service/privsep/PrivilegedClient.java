package io.aplomb.balancer.service.privsep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.tls.PrivilegedFileRefresh;
import io.aplomb.balancer.tls.PrivilegedFileSet;
import io.aplomb.balancer.transport.BoundSockets;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.linux.DescriptorPassing;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.PathTrustCheck;
import io.aplomb.linux.Poller;
import io.aplomb.linux.Processes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The proxy's client for its privileged process, a shell that remains root. For each request line,
 * the shell runs a worker command that was fixed while the proxy was still root; see {@link
 * PrivilegedRequestHandler}. The shell exits when its input closes, and thus with the proxy.
 * Thread-safe, but must not be called on an event loop.
 */
public final class PrivilegedClient implements PrivilegedFileRefresh.Source {

    /**
     * The request line is always passed as a single argument. The shell detaches from the proxy's
     * terminal and ignores signals sent to the whole service.
     */
    private static final String SCRIPT =
            """
            exec 2>&1; trap '' HUP INT USR1 USR2; unset errand; \
            while read -r errand; do "$@" "$errand" </dev/null; printf '\\003%s' $?; done\
            """;

    /**
     * The launcher's options that the AOT cache depends on, plus options for a short-lived JVM. The
     * proxy's own options are excluded, since they may open ports or write files.
     */
    private static final List<String> JAVA_OPTIONS =
            List.of(
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Xms16m",
                    "-Xlog:disable",
                    // Create no files with predictable names in /tmp or the working directory.
                    "-XX:-UsePerfData",
                    "-XX:+DisableAttachMechanism",
                    "-XX:+SuppressFatalErrorMessage",
                    "-XX:-CreateCoredumpOnCrash");

    /**
     * The directory into which the worker unpacks Netty's native libraries, which it loads by path.
     */
    private static final Path SCRATCH = Path.of("/tmp");

    /**
     * Variables that are removed because they add JVM options or load unverified code. The others
     * are kept, since the configuration may refer to them.
     */
    private static final Pattern UNSAFE_VARIABLES =
            Pattern.compile(
                    "(JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS|LD_(PRELOAD|LIBRARY_PATH|AUDIT))=");

    /**
     * Covers all privileged ports, and keeps the names within the size limits of a pipe and an
     * argument.
     */
    private static final int MAX_ADDRESSES = 1024;

    /** Longer than the worker's own timeout. */
    private static final int TIMEOUT_S = PrivilegedProtocol.WORKER_TIMEOUT_S + 10;

    private final int requests;
    private final int responses;

    /** Whether the response to an earlier request is still incomplete, as after a timeout. */
    private boolean unfinished;

    private PrivilegedClient(int requests, int responses) {
        this.requests = requests;
        this.responses = responses;
    }

    /**
     * Starts the privileged process without waiting for it. Must be called while this process is
     * root.
     *
     * @param user the user that this process is about to switch to
     * @param main the class whose {@code main} calls {@link PrivilegedRequestHandler}
     * @param arguments its arguments, which precede the request
     * @throws IOException also if that user could modify what root would run
     */
    public static PrivilegedClient start(int user, Class<?> main, List<String> arguments)
            throws IOException {
        if (!Processes.canSpawnIsolated()) {
            // Otherwise the child would inherit listening sockets that a reload closes, and their
            // clients would hang.
            throw new IOException("that needs glibc 2.34");
        }
        List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "aplomb-privileged"));
        command.addAll(java(new PathTrustCheck(user)));
        command.add(main.getName());
        command.addAll(arguments);
        Descriptors.Pipe pipe = Descriptors.pipe();
        List<Integer> pair = DescriptorPassing.packetPair();
        try {
            int _ =
                    Processes.spawnIsolated(
                            "/bin/sh",
                            command.stream().map(PrivilegedClient::asLatin1Bytes).toList(),
                            environment(),
                            pipe.readFd(),
                            pair.getLast());
            return new PrivilegedClient(pipe.writeFd(), pair.getFirst());
        } catch (IOException refused) {
            SocketTransfer.closeAll(List.of(pipe.writeFd(), pair.getFirst()));
            throw refused;
        } finally {
            SocketTransfer.closeAll(List.of(pipe.readFd(), pair.getLast()));
        }
    }

    private static List<String> environment() throws IOException {
        return Processes.environment().stream()
                .filter(variable -> !UNSAFE_VARIABLES.matcher(variable).lookingAt())
                .toList();
    }

    private static List<String> java(PathTrustCheck trustCheck) throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
        Path cache = jar.resolveSibling("aplomb.aot");
        Path java = home.resolve("bin/java");
        for (Path part : List.of(java, home.resolve("lib/modules"), jar)) {
            var _ = trustCheck.resolve(part);
        }
        trustCheck.checkTemporaryDirectory(SCRATCH);
        List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(JAVA_OPTIONS);
        if (Files.exists(cache)) {
            command.add("-XX:AOTCache=" + trustCheck.resolve(cache));
        }
        command.addAll(List.of("-cp", jar.toString()));
        return command;
    }

    private static String asLatin1Bytes(String argument) {
        return new String(argument.getBytes(UTF_8), ISO_8859_1);
    }

    @Override
    public PrivilegedFileSet files() throws IOException {
        Response response = ask(PrivilegedProtocol.FILES);
        if (response.failure != null) {
            throw new IOException("no file was read as root: " + response.failure);
        }
        return PrivilegedFileSet.read(
                new DataInputStream(new ByteArrayInputStream(response.data.toByteArray())));
    }

    /**
     * Returns sockets for those bind lines that the privileged process finds in the configuration
     * and can bind.
     *
     * @param warnings receives the reasons for the others
     */
    public InheritedSockets sockets(List<Bind> binds, Consumer<String> warnings) {
        List<String> names =
                binds.stream()
                        .filter(BoundSockets::isSupported)
                        .limit(MAX_ADDRESSES)
                        .map(BoundSockets::name)
                        .toList();
        if (names.isEmpty()) {
            return InheritedSockets.none();
        }
        Response response = ask(PrivilegedProtocol.SOCKETS + " " + String.join(" ", names));
        if (response.failure != null) {
            response.discard();
            warnings.accept("no address was bound as root: " + response.failure);
            return InheritedSockets.none();
        }
        response.data.toString(UTF_8).lines().forEach(line -> warnings.accept("as root: " + line));
        return InheritedSockets.bound(response.sockets);
    }

    /**
     * Runs the request on a platform thread; a virtual thread would pin its carrier, which the
     * health checks need.
     */
    private Response ask(String request) {
        return CompletableFuture.supplyAsync(
                        () -> exchange(request),
                        Thread.ofPlatform().daemon().name("privileged-call")::start)
                .join();
    }

    private synchronized Response exchange(String request) {
        Response response = new Response();
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        try (Poller poller = Poller.open()) {
            finish(new Response(), poller, deadlineNs).discard();
            send(request);
            return finish(response, poller, deadlineNs);
        } catch (IOException failure) {
            response.failure = String.valueOf(failure.getMessage());
            return response;
        }
    }

    private void send(String request) throws IOException {
        try {
            Descriptors.write(requests, (request + "\n").getBytes(UTF_8));
            unfinished = true;
        } catch (IOException closed) {
            throw processExited();
        }
    }

    /** Reads the rest of the pending response, if there is one. */
    private Response finish(Response response, Poller poller, long deadlineNs) throws IOException {
        while (unfinished) {
            long leftNs = deadlineNs - System.nanoTime();
            if (leftNs <= 0) {
                throw new IOException(
                        "the privileged process does not answer in " + TIMEOUT_S + " s");
            }
            if (!poller.await(List.of(responses), leftNs).isEmpty()) {
                unfinished = response.receive(responses);
            }
        }
        return response;
    }

    private static IOException processExited() {
        return new IOException("the privileged process has exited; a restart starts a new one");
    }

    /** The response to one request. */
    private static final class Response {
        private final ByteArrayOutputStream data = new ByteArrayOutputStream();
        private final Map<String, List<Integer>> sockets = new HashMap<>();
        private final StringBuilder errorOutput = new StringBuilder();
        private @Nullable String failure;

        /** Reads one packet. Returns whether more will follow. */
        boolean receive(int socket) throws IOException {
            List<Integer> descriptors = new ArrayList<>();
            byte[] packet =
                    DescriptorPassing.receive(socket, PrivilegedProtocol.PACKET_BYTES, descriptors);
            if (packet.length == 0) {
                throw processExited();
            }
            switch (packet[0]) {
                case PrivilegedProtocol.DATA -> data.write(packet, 1, packet.length - 1);
                case PrivilegedProtocol.SOCKET ->
                        sockets.computeIfAbsent(text(packet), _ -> new ArrayList<>())
                                .addAll(descriptors);
                case PrivilegedProtocol.END -> end(text(packet));
                default -> errorOutput.append(new String(packet, UTF_8));
            }
            return packet[0] != PrivilegedProtocol.END;
        }

        private void end(String status) {
            String message = errorOutput.toString().strip();
            if (!status.equals("0")) {
                failure =
                        message.isEmpty() ? "the privileged worker exited with " + status : message;
            }
        }

        private static String text(byte[] packet) {
            return new String(packet, 1, packet.length - 1, UTF_8);
        }

        void discard() {
            sockets.values().forEach(SocketTransfer::closeAll);
        }
    }
}

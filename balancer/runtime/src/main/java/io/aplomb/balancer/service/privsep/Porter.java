package io.aplomb.balancer.service.privsep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.tls.Handout;
import io.aplomb.balancer.tls.Renewal;
import io.aplomb.balancer.transport.BoundSockets;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.linux.Custody;
import io.aplomb.linux.DescriptorPassing;
import io.aplomb.linux.Descriptors;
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

/** The proxy's client for its privileged process, a shell that remains root. For each request line, the shell runs a worker command that was fixed while the proxy was still root; see {@link PorterRun}. The shell exits when its input closes, and thus with the proxy. Thread-safe, but must not be called on an event loop. */
public final class Porter implements Renewal.Source {

    /** The request line is always passed as a single argument. The shell detaches from the proxy's terminal and ignores signals sent to the whole service. */
    private static final String SCRIPT =
            """
            exec 2>&1; trap '' HUP INT USR1 USR2; unset errand; \
            while read -r errand; do "$@" "$errand" </dev/null; printf '\\003%s' $?; done\
            """;

    /** The launcher's options that the AOT cache depends on, plus options for a short-lived JVM. The proxy's own options are excluded, since they may open ports or write files. */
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

    /** The directory into which the worker unpacks Netty's native libraries, which it loads by path. */
    private static final Path SCRATCH = Path.of("/tmp");

    /** Variables that are removed because they add JVM options or load unverified code. The others are kept, since the configuration may refer to them. */
    private static final Pattern STEERING =
            Pattern.compile(
                    "(JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS|LD_(PRELOAD|LIBRARY_PATH|AUDIT))=");

    /** Covers all privileged ports, and keeps the names within the size limits of a pipe and an argument. */
    private static final int MAX_ADDRESSES = 1024;

    /** Longer than the worker's own timeout. */
    private static final int PATIENCE_S = Errand.LIMIT_S + 10;

    private final int requests;
    private final int answers;

    /** Whether the response to an earlier request is still incomplete, as after a timeout. */
    private boolean unfinished;

    private Porter(int requests, int answers) {
        this.requests = requests;
        this.answers = answers;
    }

    /** Starts the privileged process without waiting for it. Must be called while this process is root. @param user the user that this process is about to switch to @param main the class whose {@code main} calls {@link PorterRun} @param words its arguments, which precede the request @throws IOException also if that user could modify what root would run */
    public static Porter start(int user, Class<?> main, List<String> words) throws IOException {
        if (!Processes.canSpawnAlone()) {
            // Otherwise the child would inherit listening sockets that a reload closes, and their
            // clients would hang.
            throw new IOException("that needs glibc 2.34");
        }
        List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "aplomb-privileged"));
        command.addAll(java(new Custody(user)));
        command.add(main.getName());
        command.addAll(words);
        Descriptors.Pipe pipe = Descriptors.pipe();
        List<Integer> pair = DescriptorPassing.packetPair();
        try {
            int _ =
                    Processes.spawnAlone(
                            "/bin/sh",
                            command.stream().map(Porter::octets).toList(),
                            environment(),
                            pipe.readFd(),
                            pair.getLast());
            return new Porter(pipe.writeFd(), pair.getFirst());
        } catch (IOException refused) {
            SocketTransfer.closeAll(List.of(pipe.writeFd(), pair.getFirst()));
            throw refused;
        } finally {
            SocketTransfer.closeAll(List.of(pipe.readFd(), pair.getLast()));
        }
    }

    private static List<String> environment() throws IOException {
        return Processes.environment().stream()
                .filter(variable -> !STEERING.matcher(variable).lookingAt())
                .toList();
    }

    private static List<String> java(Custody custody) throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
        Path cache = jar.resolveSibling("aplomb.aot");
        Path java = home.resolve("bin/java");
        for (Path part : List.of(java, home.resolve("lib/modules"), jar)) {
            var _ = custody.resolve(part);
        }
        custody.checkScratch(SCRATCH);
        List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(JAVA_OPTIONS);
        if (Files.exists(cache)) {
            command.add("-XX:AOTCache=" + custody.resolve(cache));
        }
        command.addAll(List.of("-cp", jar.toString()));
        return command;
    }

    private static String octets(String word) {
        return new String(word.getBytes(UTF_8), ISO_8859_1);
    }

    @Override
    public Handout files() throws IOException {
        Answer answer = ask(Errand.FILES);
        if (answer.failure != null) {
            throw new IOException("no file was read as root: " + answer.failure);
        }
        return Handout.read(
                new DataInputStream(new ByteArrayInputStream(answer.data.toByteArray())));
    }

    /** Returns sockets for those bind lines that the privileged process finds in the configuration and can bind. @param remarks receives the reasons for the others */
    public InheritedSockets sockets(List<Bind> wanted, Consumer<String> remarks) {
        List<String> names =
                wanted.stream()
                        .filter(BoundSockets::suits)
                        .limit(MAX_ADDRESSES)
                        .map(BoundSockets::name)
                        .toList();
        if (names.isEmpty()) {
            return InheritedSockets.none();
        }
        Answer answer = ask(Errand.SOCKETS + " " + String.join(" ", names));
        if (answer.failure != null) {
            answer.discard();
            remarks.accept("no address was bound as root: " + answer.failure);
            return InheritedSockets.none();
        }
        answer.data.toString(UTF_8).lines().forEach(line -> remarks.accept("as root: " + line));
        return InheritedSockets.bound(answer.sockets);
    }

    /** Runs the request on a platform thread; a virtual thread would pin its carrier, which the health checks need. */
    private Answer ask(String errand) {
        return CompletableFuture.supplyAsync(
                        () -> exchange(errand), Thread.ofPlatform().daemon().name("privileged-call")::start)
                .join();
    }

    private synchronized Answer exchange(String errand) {
        Answer answer = new Answer();
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        try (Poller poller = Poller.open()) {
            finish(new Answer(), poller, deadlineNs).discard();
            send(errand);
            return finish(answer, poller, deadlineNs);
        } catch (IOException failure) {
            answer.failure = String.valueOf(failure.getMessage());
            return answer;
        }
    }

    private void send(String errand) throws IOException {
        try {
            Descriptors.write(requests, (errand + "\n").getBytes(UTF_8));
            unfinished = true;
        } catch (IOException closed) {
            throw gone();
        }
    }

    /** Reads the rest of the pending response, if there is one. */
    private Answer finish(Answer answer, Poller poller, long deadlineNs) throws IOException {
        while (unfinished) {
            long leftNs = deadlineNs - System.nanoTime();
            if (leftNs <= 0) {
                throw new IOException("the privileged process does not answer in " + PATIENCE_S + " s");
            }
            if (!poller.await(List.of(answers), leftNs).isEmpty()) {
                unfinished = answer.receive(answers);
            }
        }
        return answer;
    }

    private static IOException gone() {
        return new IOException("the privileged process has exited; a restart starts a new one");
    }

    /** The response to one request. */
    private static final class Answer {
        private final ByteArrayOutputStream data = new ByteArrayOutputStream();
        private final Map<String, List<Integer>> sockets = new HashMap<>();
        private final StringBuilder complaints = new StringBuilder();
        private @Nullable String failure;

        /** Reads one packet. Returns whether more will follow. */
        boolean receive(int socket) throws IOException {
            List<Integer> descriptors = new ArrayList<>();
            byte[] packet = DescriptorPassing.receive(socket, Errand.PACKET_BYTES, descriptors);
            if (packet.length == 0) {
                throw gone();
            }
            switch (packet[0]) {
                case Errand.DATA -> data.write(packet, 1, packet.length - 1);
                case Errand.SOCKET ->
                        sockets.computeIfAbsent(text(packet), _ -> new ArrayList<>())
                                .addAll(descriptors);
                case Errand.END -> end(text(packet));
                default -> complaints.append(new String(packet, UTF_8));
            }
            return packet[0] != Errand.END;
        }

        private void end(String status) {
            String said = complaints.toString().strip();
            if (!status.equals("0")) {
                failure = said.isEmpty() ? "the privileged worker exited with " + status : said;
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

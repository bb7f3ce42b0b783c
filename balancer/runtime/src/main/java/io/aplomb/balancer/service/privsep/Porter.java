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

/**
 * The proxy's side of a shell that stays root. For each line that it reads, the shell runs a
 * command that was fixed while the proxy was root itself, see {@link PorterRun}; it ends with its
 * input, so with the proxy. Any thread but an event loop's.
 */
public final class Porter implements Renewal.Source {

    /**
     * The line is only ever one argument. The shell lets go of the proxy's terminal, and outlasts
     * signals that are sent to all of a service.
     */
    private static final String SCRIPT =
            """
            exec 2>&1; trap '' HUP INT USR1 USR2; unset errand; \
            while read -r errand; do "$@" "$errand" </dev/null; printf '\\003%s' $?; done\
            """;

    /**
     * Those of the launcher that the start-up cache depends on, and those for a short life. Not the
     * proxy's own, which may open ports or write files.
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
                    // No files of known names in /tmp or the working directory.
                    "-XX:-UsePerfData",
                    "-XX:+DisableAttachMechanism",
                    "-XX:+SuppressFatalErrorMessage",
                    "-XX:-CreateCoredumpOnCrash");

    /** Where the reader unpacks Netty's libraries, to load them by their names. */
    private static final Path SCRATCH = Path.of("/tmp");

    /**
     * Variables that are the proxy's options too, or lead to code that nobody has checked. The
     * others stay, as the configuration may name them.
     */
    private static final Pattern STEERING =
            Pattern.compile(
                    "(JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS|LD_(PRELOAD|LIBRARY_PATH|AUDIT))=");

    /** All ports that need root; their names fit a pipe and an argument. */
    private static final int MAX_ADDRESSES = 1024;

    /** The reader ends itself before. */
    private static final int PATIENCE_S = Errand.LIMIT_S + 10;

    private final int requests;
    private final int answers;

    /** Whether the end of an errand is still to come, as after patience has run out. */
    private boolean unfinished;

    private Porter(int requests, int answers) {
        this.requests = requests;
        this.answers = answers;
    }

    /**
     * While this process is root. Does not wait for anything.
     *
     * @param user who this process is about to be
     * @param main the class whose {@code main} calls {@link PorterRun}
     * @param words for it, before the errand
     * @throws IOException also where that user could change what root would run
     */
    public static Porter start(int user, Class<?> main, List<String> words) throws IOException {
        if (!Processes.canSpawnAlone()) {
            // It would hold listening sockets that a reload closes, and their clients would hang.
            throw new IOException("that needs glibc 2.34");
        }
        List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "aplomb-porter"));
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

    /**
     * Sockets for as many of these lines as root finds in the configuration and can bind.
     *
     * @param remarks hears why others have none
     */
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

    /** On a thread of its own: a virtual one would keep its carrier from the health checks. */
    private Answer ask(String errand) {
        return CompletableFuture.supplyAsync(
                        () -> exchange(errand), Thread.ofPlatform().daemon().name("porter")::start)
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

    /** Reads to the end of the errand that is under way, if one is. */
    private Answer finish(Answer answer, Poller poller, long deadlineNs) throws IOException {
        while (unfinished) {
            long leftNs = deadlineNs - System.nanoTime();
            if (leftNs <= 0) {
                throw new IOException("the porter does not answer in " + PATIENCE_S + " s");
            }
            if (!poller.await(List.of(answers), leftNs).isEmpty()) {
                unfinished = answer.receive(answers);
            }
        }
        return answer;
    }

    private static IOException gone() {
        return new IOException("the porter has ended; a restart brings a new one");
    }

    /** What has come of one errand. */
    private static final class Answer {
        private final ByteArrayOutputStream data = new ByteArrayOutputStream();
        private final Map<String, List<Integer>> sockets = new HashMap<>();
        private final StringBuilder complaints = new StringBuilder();
        private @Nullable String failure;

        /** Takes one packet; whether more will follow. */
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
                failure = said.isEmpty() ? "the porter's reader ended with " + status : said;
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

package io.aplomb.system.cluster;

import io.aplomb.host.rpc.AdminClient;
import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.host.rpc.Caller;
import io.aplomb.lab.machine.LabMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** In-process client for a daemon's admin socket, using the same protocol as the program. It starts no process per command, so hundreds take only seconds. Thread-safe. */
public final class AdminSocket {
    /** Result of a command. */
    public record Said(int exitCode, String output, String errors) {
        boolean succeeded() {
            return exitCode == 0;
        }
    }

    private final Path path;

    private AdminSocket(Path path) {
        this.path = path;
    }

    /** Returns the socket of a machine's daemon, whether or not it is running. */
    public static AdminSocket of(LabMachine machine) {
        return new AdminSocket(machine.folder().resolve("state/admin.sock"));
    }

    /** Runs a command that reads no file. */
    public Said ask(String... words) throws IOException {
        return askWithInput("", words);
    }

    /** Runs a command. @param input the content returned for any file that the command reads @throws AdminClient.NobodyThereException if no daemon is running @throws IOException if the daemon exits before responding */
    Said askWithInput(String input, String... words) throws IOException {
        Person person = new Person(List.of(words), input);
        int code = AdminClient.carryOut(path, person);
        return new Said(code, person.written.text(), person.complaints.text());
    }

    private static final class Text {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);

        String text() {
            return bytes.toString(StandardCharsets.UTF_8);
        }
    }

    /** Caller without a terminal and with a single input file. */
    private static final class Person implements Caller {
        private final AdminRequest request;
        private final String input;
        private final Text written = new Text();
        private final Text complaints = new Text();

        Person(List<String> words, String input) {
            this.request = new AdminRequest(words, Map.of(), 0, 0);
            this.input = input;
        }

        @Override
        public AdminRequest request() {
            return request;
        }

        @Override
        public PrintStream out() {
            return written.stream;
        }

        @Override
        public PrintStream err() {
            return complaints.stream;
        }

        @Override
        public byte[] readFile(String path) {
            return input.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public void writeFile(String path, byte[] content) throws IOException {
            throw new IOException("cannot write file " + path);
        }

        @Override
        public Optional<String> ask(String prompt, boolean secret) {
            return Optional.empty();
        }

        @Override
        public Optional<Character> key(long waitMs) {
            return Optional.empty();
        }
    }
}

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

/**
 * In-process client for a daemon's admin socket, using the same protocol as the program. It starts
 * no process per command, so hundreds take only seconds. Thread-safe.
 */
public final class AdminSocket {
    /** Result of a command. */
    public record Result(int exitCode, String output, String errors) {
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
        return new AdminSocket(machine.directory().resolve("state/admin.sock"));
    }

    /** Runs a command that reads no file. */
    public Result ask(String... arguments) throws IOException {
        return runWithInput("", arguments);
    }

    /**
     * Runs a command.
     *
     * @param input the content returned for any file that the command reads
     * @throws AdminClient.NotListeningException if no daemon is running
     * @throws IOException if the daemon exits before responding
     */
    Result runWithInput(String input, String... arguments) throws IOException {
        TestCaller caller = new TestCaller(List.of(arguments), input);
        int code = AdminClient.execute(path, caller);
        return new Result(code, caller.stdout.text(), caller.stderr.text());
    }

    private static final class Text {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);

        String text() {
            return bytes.toString(StandardCharsets.UTF_8);
        }
    }

    /** Caller without a terminal and with a single input file. */
    private static final class TestCaller implements Caller {
        private final AdminRequest request;
        private final String input;
        private final Text stdout = new Text();
        private final Text stderr = new Text();

        TestCaller(List<String> arguments, String input) {
            this.request = new AdminRequest(arguments, Map.of(), 0, 0);
            this.input = input;
        }

        @Override
        public AdminRequest request() {
            return request;
        }

        @Override
        public PrintStream out() {
            return stdout.stream;
        }

        @Override
        public PrintStream err() {
            return stderr.stream;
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

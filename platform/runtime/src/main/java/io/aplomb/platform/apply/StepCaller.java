package io.aplomb.platform.apply;

import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.host.rpc.Caller;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The client side of a command that a step runs in the daemon. It passes questions to the terminal
 * and progress to the user, and keeps the errors. Not thread-safe.
 */
final class StepCaller implements Caller {
    private final AdminRequest request;
    private final Map<String, String> files;
    private final Consumer<String> progress;
    private final List<String> errors = new ArrayList<>();
    private final PrintStream printer = new PrintStream(new Lines(), true, StandardCharsets.UTF_8);

    StepCaller(AdminRequest request, Map<String, String> files, Consumer<String> progress) {
        this.request = request;
        this.files = files;
        this.progress = progress;
    }

    private final class Lines extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        @Override
        public void write(byte[] bytes, int from, int length) {
            for (int i = from; i < from + length; i++) {
                write(bytes[i]);
            }
        }

        @Override
        public void write(int next) {
            if (next != '\n') {
                line.write(next);
                return;
            }
            String text = line.toString(StandardCharsets.UTF_8);
            line.reset();
            if (text.startsWith("Error") || !errors.isEmpty()) {
                errors.add(text);
            } else if (!text.isBlank()) {
                progress.accept(text);
            }
        }
    }

    /** Returns the output from the first error on. */
    String errors() {
        return errors.isEmpty() ? "the command has failed" : String.join("\n", errors);
    }

    @Override
    public AdminRequest request() {
        return request;
    }

    @Override
    public PrintStream out() {
        return printer;
    }

    @Override
    public PrintStream err() {
        return printer;
    }

    @Override
    public byte[] readFile(String path) throws IOException {
        String text = files.get(path);
        if (text == null) {
            throw new IOException(
                    "there is no terminal to ask at; run this command yourself, and then apply again");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void writeFile(String path, byte[] content) throws IOException {
        throw new IOException("a step writes no local file");
    }

    @Override
    public Optional<String> ask(String prompt, boolean secret) {
        return files.isEmpty() ? Terminal.ask(prompt, secret) : Optional.empty();
    }

    @Override
    public Optional<Character> key(long waitMs) {
        return Optional.empty();
    }
}

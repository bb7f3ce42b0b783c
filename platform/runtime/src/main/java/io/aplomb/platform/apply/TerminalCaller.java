package io.aplomb.platform.apply;

import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.host.rpc.Caller;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The client side of work in the daemon. It passes questions to the terminal, and the output on
 * line by line. Not thread-safe.
 *
 * @param files the texts of the files that the daemon may read, by name
 */
record TerminalCaller(
        AdminRequest request, Map<String, String> files, PrintStream out, PrintStream err)
        implements Caller {
    TerminalCaller(
            AdminRequest request,
            Map<String, String> files,
            Consumer<String> out,
            Consumer<String> err) {
        this(
                request,
                files,
                new PrintStream(new Lines(out), true, StandardCharsets.UTF_8),
                new PrintStream(new Lines(err), true, StandardCharsets.UTF_8));
    }

    private static final class Lines extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final Consumer<String> receiver;

        Lines(Consumer<String> receiver) {
            this.receiver = receiver;
        }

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
            if (!text.isBlank()) {
                receiver.accept(text);
            }
        }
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

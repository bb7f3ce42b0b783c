package io.aplomb.platform.apply;

import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.host.rpc.Caller;
import java.io.IOException;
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
        this(request, files, LineOutput.to(out), LineOutput.to(err));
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

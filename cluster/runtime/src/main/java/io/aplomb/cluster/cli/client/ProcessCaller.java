package io.aplomb.cluster.cli.client;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.host.rpc.Caller;
import io.aplomb.linux.SystemError;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** {@link Caller} backed by the streams, files and terminal of the current process. */
final class ProcessCaller implements Caller {
    private final AdminRequest request;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;

    ProcessCaller(AdminRequest request, InputStream in, PrintStream out, PrintStream err) {
        this.request = request;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    @Override
    public AdminRequest request() {
        return request;
    }

    @Override
    public PrintStream out() {
        return out;
    }

    @Override
    public PrintStream err() {
        return err;
    }

    @Override
    public byte[] readFile(String path) throws IOException {
        if (path.equals("-")) {
            return limited(in);
        }
        try (InputStream file = Files.newInputStream(Path.of(path))) {
            return limited(file);
        } catch (FileSystemException refused) {
            throw new IOException(reason(refused), refused);
        }
    }

    private static byte[] limited(InputStream input) throws IOException {
        byte[] bytes = input.readNBytes(MAX_FILE_BYTES + 1);
        if (bytes.length > MAX_FILE_BYTES) {
            throw new IOException("larger than the limit of " + MAX_FILE_BYTES + " bytes");
        }
        return bytes;
    }

    @Override
    public void writeFile(String path, byte[] content) throws IOException {
        Path target = Path.of(path).toAbsolutePath();
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            Files.write(target, content); // such as a pipe or a terminal
            return;
        }
        try {
            AtomicFile.write(target, content, Mode.READABLE, Option.KEEP_MODE, Option.NO_SYNC);
        } catch (FileSystemException refused) {
            throw new IOException(reason(refused), refused);
        }
    }

    /** Returns the reason in the wording of strerror(3). */
    private static String reason(FileSystemException refused) {
        return SystemError.of(refused)
                .map(SystemError::text)
                .orElseGet(
                        () -> Objects.toString(refused.getReason(), SystemError.reason(refused)));
    }

    @Override
    public Optional<String> ask(String prompt, boolean secret) throws IOException {
        Optional<Console> terminal =
                Optional.ofNullable(System.console()).filter(Console::isTerminal);
        if (terminal.isEmpty()) {
            return Optional.empty();
        }
        Console console = terminal.get();
        if (secret) {
            char[] typed = console.readPassword("%s", prompt);
            return typed == null ? Optional.empty() : Optional.of(new String(typed));
        }
        return Optional.ofNullable(console.readLine("%s", prompt));
    }

    @Override
    public Optional<Character> key(long waitMs) throws IOException {
        if (!request.isTerminal()) {
            return Optional.empty();
        }
        return RawTerminal.key(in, waitMs);
    }
}

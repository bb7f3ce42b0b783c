package io.aplomb.host.control;

import io.aplomb.host.rpc.AdminClient;
import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.host.rpc.Caller;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A caller who keeps what is printed; there is nobody to ask, and no files are read or written. */
public final class Captured implements Caller {

    private final AdminRequest request;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final ByteArrayOutputStream complaints = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final PrintStream err = new PrintStream(complaints, true, StandardCharsets.UTF_8);

    private Captured(AdminRequest request) {
        this.request = request;
    }

    /**
     * What came of a command line.
     *
     * @param code the exit code
     */
    public record Answer(int code, String output, String errors) {}

    /**
     * Has a process carry out a command line.
     *
     * @param environment the variables that mean something to it
     * @throws IOException where nobody answers, or not to the end
     */
    public static Answer ask(Path socket, List<String> words, Map<String, String> environment)
            throws IOException {
        Captured caller = new Captured(new AdminRequest(words, environment, 0, 0));
        int code = AdminClient.carryOut(socket, caller);
        return new Answer(
                code,
                caller.printed.toString(StandardCharsets.UTF_8),
                caller.complaints.toString(StandardCharsets.UTF_8));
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
        throw new IOException("there are no files here");
    }

    @Override
    public void writeFile(String path, byte[] content) throws IOException {
        throw new IOException("there are no files here");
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

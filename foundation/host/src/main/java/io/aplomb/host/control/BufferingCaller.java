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

/**
 * A non-interactive caller that buffers a command's output. It answers no prompts and provides no
 * file access.
 */
public final class BufferingCaller implements Caller {

    private final AdminRequest request;
    private final ByteArrayOutputStream outputBuffer = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errorBuffer = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(outputBuffer, true, StandardCharsets.UTF_8);
    private final PrintStream err = new PrintStream(errorBuffer, true, StandardCharsets.UTF_8);

    private BufferingCaller(AdminRequest request) {
        this.request = request;
    }

    /**
     * The result of a command.
     *
     * @param code the exit code
     */
    public record CommandResult(int code, String output, String errors) {}

    /**
     * Runs a command in the process behind a socket.
     *
     * @param environment the variables to pass to the command
     * @throws IOException if the process does not respond, or the response is incomplete
     */
    public static CommandResult ask(
            Path socket, List<String> arguments, Map<String, String> environment)
            throws IOException {
        BufferingCaller caller =
                new BufferingCaller(new AdminRequest(arguments, environment, 0, 0));
        int code = AdminClient.execute(socket, caller);
        return new CommandResult(
                code,
                caller.outputBuffer.toString(StandardCharsets.UTF_8),
                caller.errorBuffer.toString(StandardCharsets.UTF_8));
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
        throw new IOException("file access is not available here");
    }

    @Override
    public void writeFile(String path, byte[] content) throws IOException {
        throw new IOException("file access is not available here");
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

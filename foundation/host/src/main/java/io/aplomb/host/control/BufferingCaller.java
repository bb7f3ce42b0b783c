package io.aplomb.host.control;

import io.aplomb.host.rpc.AdminClient;
import io.aplomb.host.rpc.AdminHandler;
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

    /** Returns a caller for interactive operations, with the variables to pass to them. */
    public static BufferingCaller of(Map<String, String> environment) {
        return new BufferingCaller(new AdminRequest(List.of(), environment, 0, 0));
    }

    /** Returns what has been printed on standard error. */
    public String errors() {
        return errorBuffer.toString(StandardCharsets.UTF_8);
    }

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
        return caller.result(AdminClient.execute(socket, caller));
    }

    /**
     * Runs a command in this process, on the calling thread.
     *
     * @throws IOException if the thread is interrupted
     */
    public static CommandResult run(
            AdminHandler handler, List<String> arguments, Map<String, String> environment)
            throws IOException {
        BufferingCaller caller =
                new BufferingCaller(new AdminRequest(arguments, environment, 0, 0));
        try {
            return caller.result(handler.execute(caller));
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new IOException("the command was interrupted", ended);
        }
    }

    private CommandResult result(int code) {
        return new CommandResult(code, outputBuffer.toString(StandardCharsets.UTF_8), errors());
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

package io.aplomb.daemon.platform;

import io.aplomb.base.command.Arguments;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** The {@code aplomb logs} command, which prints the recent log lines of a machine's processes. */
public final class LogsCommand {

    /** The command name. */
    public static final String NAME = "logs";

    private static final String LINES = "--lines";
    private static final int DEFAULT_LINES = 100;
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param environment locates this machine's processes and its daemon
     */
    public LogsCommand(Map<String, String> environment, PrintStream out, PrintStream err) {
        this.environment = environment;
        this.out = out;
        this.err = err;
    }

    /** Prints the lines. Returns 1 if the machine does not respond. */
    public int run(Arguments command) {
        AplombPlatform platform = new AplombPlatform(environment);
        try {
            String machine = command.operand(0, "");
            List<String> lines =
                    platform.log(
                            machine.isEmpty() ? platform.self() : machine,
                            command.number(LINES, DEFAULT_LINES));
            lines.forEach(out::println);
            out.flush();
            return OK;
        } catch (IOException unreachable) {
            err.println("aplomb logs: " + unreachable.getMessage());
            return FAILED;
        }
    }
}

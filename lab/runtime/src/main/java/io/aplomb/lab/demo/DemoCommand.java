package io.aplomb.lab.demo;

import io.aplomb.base.command.Arguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** The {@code aplomb demo} command and the hidden commands for its child processes. */
public final class DemoCommand {

    public static final String NAME = "demo";

    /** The hidden command that runs the web server of the lab {@code tp5}. */
    public static final String SERVER = "demo-server";

    /** The hidden command that runs the demo's lab in a child process. */
    public static final String PLATFORM = "demo-platform";

    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final String KEEP = "--keep";
    private static final String FILES = "--files";

    private final PrintStream out;
    private final PrintStream err;

    public DemoCommand(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** Runs the demo. Returns 0 if everything went as expected. */
    public int run(Arguments command) {
        try {
            return PlatformDemo.start(Stream.of(KEEP, FILES).filter(command::has).toList());
        } catch (IOException failure) {
            err.println("aplomb demo: " + failure.getMessage());
            return FAILED;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Runs the demo in this process. */
    public int runInLab(Arguments command) {
        List<String> arguments = command.operands();
        try {
            return PlatformDemo.run(
                            Path.of(arguments.get(0)), command.has(KEEP), command.has(FILES), out)
                    ? OK
                    : FAILED;
        } catch (IOException failure) {
            err.println("aplomb demo: " + failure.getMessage());
            return FAILED;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Runs a web server until the process is terminated. */
    public int serve(Arguments command) {
        List<String> arguments = command.operands();
        try {
            String endpoint = arguments.get(1);
            int colon = endpoint.lastIndexOf(':');
            DemoWebServer.start(
                    arguments.get(0),
                    endpoint.substring(0, colon),
                    Integer.parseInt(endpoint.substring(colon + 1)));
            new CountDownLatch(1).await();
            return OK;
        } catch (IOException failure) {
            err.println("aplomb demo-server: " + failure.getMessage());
            return FAILED;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return OK;
        }
    }
}

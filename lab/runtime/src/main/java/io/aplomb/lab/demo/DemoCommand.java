package io.aplomb.lab.demo;

import io.aplomb.host.text.CliOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** The {@code aplomb demo [--once]} command and the hidden commands for its child processes. */
public final class DemoCommand {

    public static final String NAME = "demo";

    /** The hidden command that runs the web server of the lab {@code tp5}. */
    public static final String SERVER = "demo-server";

    /** The hidden command that runs the demo's lab in a child process. */
    public static final String PLATFORM = "demo-platform";

    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final String ONCE = "--once";

    private final PrintStream out;
    private final PrintStream err;

    public DemoCommand(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** Returns the command-line syntax. */
    public static CommandSpec spec() {
        CommandSpec command = CommandSpec.create().name(NAME);
        command.usageMessage()
                .description(
                        "Starts a whole platform on this machine (load balancers, application"
                                + " servers, a database), injects failures while students register, and"
                                + " reports the impact of each.");
        command.addOption(
                CliOptions.flag(
                        ONCE, "Run once and exit: 0 if everything went as expected, otherwise 1."));
        return command;
    }

    /** Returns the syntax of {@link #SERVER}. */
    public static CommandSpec serverSpec() {
        return hidden(SERVER, "NAME ADDRESS:PORT", 2);
    }

    /** Runs the demo. Returns 0 if everything went as expected. */
    public int run(ParseResult command) {
        try {
            return PlatformDemo.start(command.hasMatchedOption(ONCE));
        } catch (IOException failure) {
            err.println("aplomb demo: " + failure.getMessage());
            return FAILED;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Returns the syntax of {@link #PLATFORM}. */
    public static CommandSpec platformSpec() {
        return hidden(PLATFORM, "DIRECTORY ONCE", 2);
    }

    /** Runs the demo in this process, which must be allowed to create namespaces. */
    public int runInLab(ParseResult command) {
        List<String> arguments = command.matchedPositionalValue(0, List.of());
        try {
            return PlatformDemo.run(
                            Path.of(arguments.get(0)), Boolean.parseBoolean(arguments.get(1)), out)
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

    private static CommandSpec hidden(String name, String arguments, int count) {
        CommandSpec command = CommandSpec.create().name(name);
        command.usageMessage().hidden(true);
        command.addPositional(
                PositionalParamSpec.builder()
                        .index("0.." + (count - 1))
                        .arity(Integer.toString(count))
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .paramLabel(arguments)
                        .build());
        return command;
    }

    /** Runs a web server until the process is terminated. */
    public int serve(ParseResult command) {
        List<String> arguments = command.matchedPositionalValue(0, List.of());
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

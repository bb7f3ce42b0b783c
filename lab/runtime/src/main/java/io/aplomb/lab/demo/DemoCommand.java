package io.aplomb.lab.demo;

import io.aplomb.host.process.SelfCommand;
import io.aplomb.host.text.CliOptions;
import io.aplomb.lab.udpdemo.Demo;
import io.aplomb.lab.udpdemo.DemoCommands;
import io.aplomb.lab.udpdemo.LoopbackRouterProcess;
import io.aplomb.lab.udpdemo.Program;
import io.aplomb.lab.udpdemo.WebServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** The {@code aplomb demo [--once]} command and the hidden commands for its child processes. */
public final class DemoCommand {

    public static final String NAME = "demo";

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

    public static CommandSpec serverSpec() {
        return hidden(DemoCommands.SERVER, "NAME ADDRESS:PORT", 2);
    }

    /** Runs the demo. Returns 0 if everything went as expected. */
    public int run(ParseResult command) {
        try {
            boolean once = command.hasMatchedOption(ONCE);
            Optional<String> obstacle = PlatformDemo.whyUnavailable();
            if (obstacle.isEmpty()) {
                return PlatformDemo.start(once);
            }
            out.println("This is the small demonstration, on loopback addresses. The whole one");
            out.println("has machines of its own, and cannot be played here: " + obstacle.get());
            return new Demo(thisProgram(), out).run(once) ? OK : FAILED;
        } catch (IOException failure) {
            err.println("aplomb demo: " + failure.getMessage());
            return FAILED;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Returns the syntax of a hidden, internal command. */
    public static CommandSpec platformSpec() {
        return hidden(DemoCommands.PLATFORM, "DIRECTORY ONCE", 2);
    }

    /** Runs the demo in a lab. This process must have the privileges to create machines. */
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

    /** Returns the syntax of a hidden, internal command. */
    public static CommandSpec routerSpec() {
        return hidden(DemoCommands.LOOPBACK_ROUTER, "NAME PRIORITY OWN PEER VIRTUAL PORT", 6);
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

    /** Runs a virtual router until the process is terminated. */
    public int route(ParseResult command) {
        List<String> arguments = command.matchedPositionalValue(0, List.of());
        try {
            LoopbackRouterProcess.run(
                    arguments.get(0),
                    Integer.parseInt(arguments.get(1)),
                    arguments.get(2),
                    arguments.get(3),
                    arguments.get(4),
                    Integer.parseInt(arguments.get(5)));
            return OK;
        } catch (IOException failure) {
            err.println("aplomb demo-router: " + failure.getMessage());
            return FAILED;
        }
    }

    /** Runs a web server until the process is terminated. */
    public int serve(ParseResult command) {
        List<String> arguments = command.matchedPositionalValue(0, List.of());
        try {
            String endpoint = arguments.get(1);
            int colon = endpoint.lastIndexOf(':');
            WebServerProcess.serve(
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

    private static Program thisProgram() throws IOException {
        return new Program(SelfCommand.command());
    }
}

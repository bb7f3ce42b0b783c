package io.aplomb.monitoring.cli;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Caller;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The command {@code aplomb moncmd}, which forwards its arguments to the monitoring process that
 * uses a state directory.
 */
public final class MoncmdRun {

    /** Description for the list of commands. */
    public static final String ABOUT =
            "Sends a command to a running aplomb mon, like Mon's moncmd.";

    private static final String SOCKET = "control.sock";
    private static final String USER = "USER";
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * Creates the command.
     *
     * @param environment determines the state directory and the user's name
     */
    public MoncmdRun(Map<String, String> environment, PrintStream out, PrintStream err) {
        this.environment = Map.copyOf(environment);
        this.out = out;
        this.err = err;
    }

    /** Opens the server socket, which only this process's user and root may use. */
    static AdminServer serve(Path directory, MonCommandRunner arguments) throws IOException {
        return AdminServer.open(directory.resolve(SOCKET), caller -> handle(caller, arguments));
    }

    private static int handle(Caller caller, MonCommandRunner arguments) {
        ActionOutcome outcome =
                arguments.execute(
                        caller.request().arguments(),
                        caller.request().environment().getOrDefault(USER, "somebody"));
        if (!outcome.text().isEmpty()) {
            (outcome.done() ? caller.out() : caller.err()).println(outcome.text().strip());
        }
        return outcome.done() ? OK : FAILED;
    }

    /** Sends the command. Returns 1 if it fails. */
    public int run(List<String> arguments) {
        if (arguments.isEmpty() || arguments.getFirst().matches("-h|--help")) {
            out.print(MonCommandRunner.USAGE);
            return arguments.isEmpty() ? FAILED : OK;
        }
        boolean named = arguments.size() > 1 && arguments.getFirst().equals("--state");
        Path directory = named ? Path.of(arguments.get(1)) : MonitorStateDirectory.of(environment);
        try {
            BufferingCaller.CommandResult response =
                    BufferingCaller.ask(
                            directory.resolve(SOCKET),
                            named ? arguments.subList(2, arguments.size()) : arguments,
                            Map.of(USER, environment.getOrDefault(USER, "somebody")));
            out.print(response.output());
            err.print(response.errors());
            return response.code();
        } catch (IOException e) {
            err.println(
                    ("aplomb moncmd: no aplomb mon answers in %s: %s; specify its state"
                                    + " directory with --state")
                            .formatted(directory, e.getMessage()));
            return FAILED;
        }
    }
}

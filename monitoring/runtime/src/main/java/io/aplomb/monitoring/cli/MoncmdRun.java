package io.aplomb.monitoring.cli;

import io.aplomb.api.platform.Outcome;
import io.aplomb.host.control.Captured;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Caller;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The command {@code aplomb moncmd}, which forwards its arguments to the monitoring process that uses a state directory. */
public final class MoncmdRun {

    /** Description for the list of commands. */
    public static final String ABOUT = "Sends a command to a running aplomb mon, like Mon's moncmd.";

    private static final String SOCKET = "control.sock";
    private static final String USER = "USER";
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    /** Creates the command. @param environment determines the state directory and the user's name */
    public MoncmdRun(Map<String, String> environment, PrintStream out, PrintStream err) {
        this.environment = Map.copyOf(environment);
        this.out = out;
        this.err = err;
    }

    /** Opens the server socket, which only this process's user and root may use. */
    static AdminServer serve(Path folder, MonWords words) throws IOException {
        return AdminServer.open(folder.resolve(SOCKET), caller -> answer(caller, words));
    }

    private static int answer(Caller caller, MonWords words) {
        Outcome outcome =
                words.answer(
                        caller.request().words(),
                        caller.request().environment().getOrDefault(USER, "somebody"));
        if (!outcome.text().isEmpty()) {
            (outcome.done() ? caller.out() : caller.err()).println(outcome.text().strip());
        }
        return outcome.done() ? OK : FAILED;
    }

    /** Sends the command. Returns 1 if it fails. */
    public int run(List<String> words) {
        if (words.isEmpty() || words.getFirst().matches("-h|--help")) {
            out.print(MonWords.USAGE);
            return words.isEmpty() ? FAILED : OK;
        }
        boolean named = words.size() > 1 && words.getFirst().equals("--state");
        Path folder = named ? Path.of(words.get(1)) : MonitorFolder.of(environment);
        try {
            Captured.Answer answer =
                    Captured.ask(
                            folder.resolve(SOCKET),
                            named ? words.subList(2, words.size()) : words,
                            Map.of(USER, environment.getOrDefault(USER, "somebody")));
            out.print(answer.output());
            err.print(answer.errors());
            return answer.code();
        } catch (IOException nobody) {
            err.println(
                    ("aplomb moncmd: no aplomb mon answers in %s: %s; specify its state"
 + " directory with --state")
                            .formatted(folder, nobody.getMessage()));
            return FAILED;
        }
    }
}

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

/** {@code aplomb moncmd}: the words go to the monitoring that has this state folder. */
public final class MoncmdRun {

    /** What it is, for the list of commands. */
    public static final String ABOUT = "Tells a running aplomb mon what to do, as Mon's moncmd.";

    private static final String SOCKET = "control.sock";
    private static final String USER = "USER";
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param environment says where the monitoring is, and who asks
     */
    public MoncmdRun(Map<String, String> environment, PrintStream out, PrintStream err) {
        this.environment = Map.copyOf(environment);
        this.out = out;
        this.err = err;
    }

    /** Answers them from now on, where only the user of this process and root may ask. */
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

    /** Says the words; the exit code is 1 where they are not carried out. */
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
                    "aplomb moncmd: no aplomb mon answers in %s: %s; name its folder with --state"
                            .formatted(folder, nobody.getMessage()));
            return FAILED;
        }
    }
}

package io.aplomb.cluster.cli.simulate;

import io.aplomb.base.command.Arguments;
import io.aplomb.cluster.explain.Explanation;
import io.aplomb.cluster.explain.Language;
import io.aplomb.host.text.MessageLanguage;
import java.io.ByteArrayInputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The command {@code aplomb explain RESOURCE|NODE -x cib.xml [-t TIME] [--lang fr]}. */
public final class ExplainCommand {

    public static final String NAME = "explain";

    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final String FILE = "--xml-file";
    private static final String TIME = "--set-datetime";

    private final PrintStream out;
    private final PrintStream err;
    private final LiveCibSource live;

    /** Source of the CIB of the cluster that this machine belongs to. */
    public interface LiveCibSource {
        /** Returns the CIB as XML, or empty after printing why it is unavailable. */
        Optional<byte[]> read();
    }

    /**
     * Creates the command.
     *
     * @param live the source of the CIB if no file is given
     */
    public ExplainCommand(PrintStream out, PrintStream err, LiveCibSource live) {
        this.out = out;
        this.err = err;
        this.live = live;
    }

    /** Prints the explanation. Returns 1 if the state or the name is invalid. */
    public int run(Arguments command) {
        try {
            Optional<byte[]> cib = Optional.empty();
            if (command.value(FILE, "").isEmpty()) {
                cib = live.read();
                if (cib.isEmpty()) {
                    return FAILED;
                }
            }
            Simulator.State state = state(command, cib);
            String name = command.operand(0, "");
            Optional<String> explanation =
                    Explanation.of(state.cib(), state.time().now(), name, language(command));
            if (explanation.isEmpty()) {
                return failed("there is no resource or node '" + name + "' in this state");
            }
            out.print(explanation.get());
            out.flush();
            return OK;
        } catch (SimulateArguments.UsageException | Simulator.SimulationException refused) {
            return failed(String.valueOf(refused.getMessage()));
        }
    }

    private static Simulator.State state(Arguments command, Optional<byte[]> cib)
            throws SimulateArguments.UsageException, Simulator.SimulationException {
        List<String> arguments = new ArrayList<>();
        cib.ifPresent(_ -> arguments.add("-p"));
        for (String option : List.of(FILE, TIME, MessageLanguage.OPTION)) {
            String value = command.value(option, "");
            if (!value.isEmpty()) {
                arguments.add(option);
                arguments.add(value);
            }
        }
        return new Simulator(
                        new ByteArrayInputStream(cib.orElseGet(() -> new byte[0])), Instant::now)
                .read(SimulateArguments.parse(arguments));
    }

    private int failed(String message) {
        err.print("aplomb explain: " + message + '\n');
        err.flush();
        return FAILED;
    }

    private static Language language(Arguments command) {
        Optional<String> requested = MessageLanguage.requested(command);
        return MessageLanguage.isFrench(requested, System.getenv())
                ? Language.FRENCH
                : Language.ENGLISH;
    }
}

package io.aplomb.cluster.cli.simulate;

import io.aplomb.cluster.simulate.NodeFailureSimulation;
import io.aplomb.host.text.MessageLanguage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Entry point of {@code aplomb simulate}. */
public final class SimulateRun {
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    private final Supplier<Instant> clock;

    /**
     * Creates the command.
     *
     * @param environment determines the language of {@code --plan}
     * @param clock the time to use for states without an execution date
     */
    public SimulateRun(
            Map<String, String> environment,
            InputStream in,
            PrintStream out,
            PrintStream err,
            Supplier<Instant> clock) {
        this.environment = environment;
        this.in = in;
        this.out = out;
        this.err = err;
        this.clock = clock;
    }

    /**
     * Runs the command. Returns 0 on success, or 1 after reporting invalid arguments or an invalid
     * state on standard error.
     */
    public int run(List<String> commandLine) {
        try {
            return run(SimulateArguments.parse(commandLine));
        } catch (SimulateArguments.UsageException bad) {
            return failed(bad.getMessage() + "\nsee: aplomb simulate --help");
        } catch (Simulator.SimulationException refused) {
            return failed(refused.getMessage());
        } catch (IOException unreadable) {
            return failed("cannot read standard input: " + unreadable.getMessage());
        }
    }

    private int failed(@org.jspecify.annotations.Nullable String message) {
        err.print("aplomb simulate: " + message + '\n');
        err.flush();
        return FAILED;
    }

    private int run(SimulateArguments arguments) throws Simulator.SimulationException, IOException {
        Simulator simulator = new Simulator(in, clock);
        if (arguments.has(SimulateOption.HELP)) {
            out.print(SimulateUsage.text() + '\n');
        } else if (arguments.has(SimulateOption.BATCH)) {
            new SimulateBatch(simulator, out)
                    .run(new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)));
        } else if (arguments.has(SimulateOption.PLAN)) {
            Simulator.State state = simulator.read(arguments);
            err.print(state.warnings());
            err.flush();
            out.print(
                    PlanTable.of(
                            NodeFailureSimulation.of(state.cib(), state.time().now()),
                            MessageLanguage.isFrench(
                                    arguments.value(SimulateOption.LANGUAGE), environment)));
        } else {
            Simulator.Output printed = simulator.run(arguments);
            err.print(printed.warnings());
            err.flush();
            out.print(printed.text());
        }
        out.flush();
        return OK;
    }
}

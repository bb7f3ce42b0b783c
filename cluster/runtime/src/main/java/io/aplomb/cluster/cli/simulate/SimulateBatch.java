package io.aplomb.cluster.cli.simulate;

import io.aplomb.base.ShellTokenizer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs many simulations in one process. Each input line has the form {@code xml TAB output-file TAB
 * arguments} and produces one result line, in order.
 *
 * <p>The result is {@code ok TAB xml} once the output is written, or {@code error: reason TAB xml}.
 * An invalid line never terminates the process. Not thread-safe.
 */
final class SimulateBatch {
    private static final Logger LOG = LoggerFactory.getLogger(SimulateBatch.class);
    private static final int FIELDS = 3;

    private final Simulator simulator;
    private final PrintStream out;

    SimulateBatch(Simulator simulator, PrintStream out) {
        this.simulator = simulator;
        this.out = out;
    }

    /** Processes each line until the end of the input. */
    void run(BufferedReader lines) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!line.isBlank()) {
                out.print(process(line) + '\n');
                out.flush();
            }
        }
    }

    private String process(String line) {
        String[] fields = line.split("\t", FIELDS);
        String xml = fields[0];
        if (fields.length < 2 || fields[1].isBlank()) {
            return "error: expected a line of the form: xml TAB output-file TAB arguments\t" + xml;
        }
        try {
            List<String> tokens = fields.length < FIELDS ? List.of() : ShellTokenizer.of(fields[2]);
            SimulateArguments arguments = SimulateArguments.parse(tokens).withInputFile(xml);
            Simulator.write(fields[1], simulator.run(arguments).text());
            return "ok\t" + xml;
        } catch (Simulator.SimulationException | SimulateArguments.UsageException refused) {
            return "error: " + inOneLine(refused.getMessage()) + '\t' + xml;
        } catch (RuntimeException | StackOverflowError bug) {
            // Log the bug and continue with the remaining lines.
            LOG.error("{}: internal error", xml, bug);
            return "error: internal error: " + inOneLine(bug.toString()) + '\t' + xml;
        }
    }

    private static String inOneLine(@org.jspecify.annotations.Nullable String text) {
        return text == null ? "" : text.strip().replaceAll("\\s*\\R\\s*", " | ").replace('\t', ' ');
    }
}

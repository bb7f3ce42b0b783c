package io.aplomb.cluster.cli;

import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.control.PlatformJson;
import java.util.List;

/**
 * One run of a subcommand of {@link Subcommands}: its arguments, its output and its cluster. A
 * capability implements it with a record that adds its own stores and clients. Not thread-safe.
 */
public interface CommandCall extends Progress {

    /** Returns the means to check names and nodes, and to change the cluster's configuration. */
    ResourceSetup resources();

    /** Returns the parsed arguments after the subcommand's name. */
    Arguments arguments();

    /** Returns the invocation of the program. */
    default ToolCall tool() {
        return resources().call();
    }

    /** Returns the local node of the cluster, or fails if there is none. */
    default ClusterNode node() throws CommandFailure {
        return tool().cluster().node();
    }

    /** Returns an operand, which is empty if it is optional and was left out. */
    default String operand(int index) {
        List<String> operands = arguments().operands();
        return index < operands.size() ? operands.get(index) : "";
    }

    /** Returns the value of an option, or fails if it is absent. */
    default String required(String option) throws CommandFailure {
        return arguments()
                .value(option)
                .orElseThrow(() -> CommandFailure.because(option + " is required"));
    }

    /** Prints a line on standard error, which leaves standard output to the result. */
    @Override
    default void progress(String line) {
        tool().warn(List.of(line));
    }

    /** Prints a value as JSON if the user asked for it, or else a text. Returns the exit code 0. */
    default int print(Object value, String text) {
        tool().print(arguments().has(Subcommands.JSON) ? PlatformJson.write(value) + "\n" : text);
        return 0;
    }
}

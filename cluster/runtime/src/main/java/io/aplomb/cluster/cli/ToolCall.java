package io.aplomb.cluster.cli;

import io.aplomb.host.rpc.Caller;
import java.util.List;

/**
 * One invocation of a program.
 *
 * @param caller the client that receives the output
 * @param arguments the arguments after the program name
 * @param cluster the target of the command
 */
public record ToolCall(Caller caller, List<String> arguments, ClusterAccess cluster) {
    /** Makes an immutable copy of the arguments. */
    public ToolCall {
        arguments = List.copyOf(arguments);
    }

    /** Prints text to standard output without appending a newline. */
    public void print(String text) {
        caller.out().print(text);
    }

    /** Prints lines to standard error. */
    public void warn(List<String> lines) {
        lines.forEach(line -> caller.err().println(line));
    }
}

package io.aplomb.cluster.cli;

/** A program of the cluster's hands. */
@FunctionalInterface
public interface Tool {
    /**
     * Runs it.
     *
     * @return the exit code
     * @throws CommandFailure with what is said on standard error instead
     * @throws InterruptedException when the caller is gone
     */
    int run(ToolCall call) throws CommandFailure, InterruptedException;

    /** The same with failures told. */
    static int carryOut(Tool tool, ToolCall call) throws InterruptedException {
        try {
            return tool.run(call);
        } catch (CommandFailure failure) {
            if (failure.code() == 0) {
                // the answer to a question about the words, such as --help
                failure.lines().forEach(line -> call.print(line + "\n"));
            } else {
                call.warn(failure.lines());
            }
            return failure.code();
        }
    }
}

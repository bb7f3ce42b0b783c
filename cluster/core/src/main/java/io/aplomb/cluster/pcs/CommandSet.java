package io.aplomb.cluster.pcs;

/** A command, or a family of commands with a common first argument. */
@FunctionalInterface
interface CommandSet {

    /**
     * Runs the command.
     *
     * @param call the invocation, without the arguments that selected this command
     * @throws InvalidCommand if the command fails
     */
    PcsResult run(Invocation call);
}

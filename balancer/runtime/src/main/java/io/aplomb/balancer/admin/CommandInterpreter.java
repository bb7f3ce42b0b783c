package io.aplomb.balancer.admin;

/** Interpreter for the command lines of one runtime or master socket connection. */
interface CommandInterpreter {

    /** Runs a line and returns the response; see {@link RuntimeCommands#run}. May block. */
    String execute(String line, CommandSession session);

    /** Returns the prompt that precedes each line in prompt mode. */
    default String prompt(CommandSession session) {
        return "> ";
    }

    /** Returns whether the connection stays open after the first line even outside prompt mode. */
    default boolean staysOpen() {
        return false;
    }

    /** Returns whether the client may receive the listening sockets ({@code -x}). */
    default boolean passesListeners(CommandSession session) {
        return session.exposesListeners();
    }
}

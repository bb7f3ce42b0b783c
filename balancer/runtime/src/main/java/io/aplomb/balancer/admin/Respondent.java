package io.aplomb.balancer.admin;

/** Who answers the lines of one conversation. */
interface Respondent {

    /** Runs a line; see {@link RuntimeCommands#run}. May wait. */
    String answer(String line, CommandSession session);

    /** Stands before each line of a caller who asked for it. */
    default String prompt(CommandSession session) {
        return "> ";
    }

    /** Whether the conversation goes on after the first line without a prompt, too. */
    default boolean staysOpen() {
        return false;
    }

    /** Whether the caller may have the listening sockets ({@code -x}). */
    default boolean passesListeners(CommandSession session) {
        return session.exposesListeners();
    }
}

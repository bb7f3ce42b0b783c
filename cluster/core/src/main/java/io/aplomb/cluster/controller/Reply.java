package io.aplomb.cluster.controller;

/** The result of applying a command. */
public sealed interface Reply {
    /**
     * The command was applied.
     *
     * @param version the configuration version afterwards
     */
    record Accepted(String version) implements Reply {}

    /** The command was refused and changed nothing. */
    record Refused(String reason) implements Reply {}
}

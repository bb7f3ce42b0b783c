package io.aplomb.databases.server;

import java.util.List;

/**
 * A node's installation and data before a setup or an adoption. Immutable.
 *
 * @param version the server's major version, which all members must share
 * @param identity equal on servers that replicate from each other; empty without data
 * @param userData whether the directory holds more than a new installation, or might
 * @param errors the reasons why the node cannot be a member, each with its remedy
 * @param warnings other findings, each with its remedy
 */
public record Inspection(
        String version,
        String dataDirectory,
        String identity,
        boolean userData,
        Role role,
        List<String> errors,
        List<String> warnings) {
    /** The role in which the server is running. */
    public enum Role {
        STOPPED,
        PRIMARY,
        REPLICA
    }

    /** Copies the lists. */
    public Inspection {
        errors = List.copyOf(errors);
        warnings = List.copyOf(warnings);
    }
}

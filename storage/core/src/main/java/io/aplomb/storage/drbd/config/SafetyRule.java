package io.aplomb.storage.drbd.config;

import java.util.List;
import java.util.Optional;

/**
 * A setting on which the safety of a volume depends. Immutable.
 *
 * @param fallback DRBD's default
 * @param safe the value that Aplomb writes
 * @param required whether the cluster cannot guarantee a single writer with any other value
 * @param risk the effect of another value
 */
record SafetyRule(
        String section,
        String option,
        String fallback,
        String safe,
        boolean required,
        String risk) {
    private static final String DISCARDS =
            "DRBD discards the writes of one node by itself after a split brain";

    static final List<SafetyRule> ALL =
            List.of(
                    new SafetyRule(
                            "net",
                            "protocol",
                            "C",
                            "C",
                            true,
                            "a write is acknowledged before the peer has it on disk"),
                    new SafetyRule(
                            "net",
                            "allow-two-primaries",
                            "no",
                            "no",
                            true,
                            "both nodes can mount the file system, which destroys it"),
                    new SafetyRule(
                            "net",
                            "on-congestion",
                            "block",
                            "block",
                            true,
                            "the primary may run ahead of its peer"),
                    new SafetyRule(
                            "disk",
                            "fencing",
                            "dont-care",
                            "resource-and-stonith",
                            true,
                            "a primary that loses its peer writes on without asking the cluster"),
                    new SafetyRule(
                            "handlers",
                            "fence-peer",
                            "",
                            ResourceFile.HANDLER + " fence-peer",
                            true,
                            "the cluster does not learn that a copy is outdated"),
                    new SafetyRule(
                            "handlers",
                            "split-brain",
                            "",
                            ResourceFile.HANDLER + " split-brain",
                            false,
                            "a split brain raises no alert"),
                    new SafetyRule(
                            "net", "after-sb-0pri", "disconnect", "disconnect", false, DISCARDS),
                    new SafetyRule(
                            "net", "after-sb-1pri", "disconnect", "disconnect", false, DISCARDS),
                    new SafetyRule(
                            "net", "after-sb-2pri", "disconnect", "disconnect", false, DISCARDS),
                    new SafetyRule(
                            "net",
                            "rr-conflict",
                            "disconnect",
                            "disconnect",
                            false,
                            "DRBD may overwrite a primary, or stop its machine"),
                    new SafetyRule(
                            "disk",
                            "on-io-error",
                            "detach",
                            "detach",
                            false,
                            "a failing disk stays in use"));

    /**
     * Returns whether an option, or its absence, has the safe value. An option without a value
     * means {@code yes}.
     */
    boolean accepts(Optional<Statement> found) {
        return found.map(Statement::value).orElse(fallback).equalsIgnoreCase(safe);
    }

    Statement statement() {
        return Statement.option(option, safe.contains(" ") ? '"' + safe + '"' : safe);
    }
}

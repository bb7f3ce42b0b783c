package io.aplomb.daemon.console;

import io.aplomb.base.ShellQuoting;
import io.aplomb.base.command.Arguments;
import io.aplomb.console.access.Credential;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.console.audit.AuditLog.Author;
import io.aplomb.daemon.access.MachineAccess;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The {@code aplomb console token} subcommands. Changes are written to the audit log, and a running
 * console sees them on its next request.
 */
final class TokenCommandRunner {

    /** Takes the place of the client address in the audit log. */
    private static final String TERMINAL = "terminal";

    private final MachineAccess access;
    private final Author author;
    private final PrintStream out;

    /**
     * @param user the calling user, for the audit log
     */
    TokenCommandRunner(MachineAccess access, String user, PrintStream out) {
        this.access = access;
        this.author = new Author(user, "", TERMINAL);
        this.out = out;
    }

    /**
     * Runs the subcommand after {@code token}.
     *
     * @throws IOException with a message for the operator
     */
    void run(Arguments command) throws IOException {
        TokenStore tokens = access.tokens();
        switch (command.name()) {
            case ConsoleSpec.ADD -> add(tokens, command);
            case ConsoleSpec.REMOVE -> remove(tokens, name(command));
            default -> list(tokens);
        }
        out.flush();
    }

    private static String name(Arguments command) {
        return command.operand(0, "");
    }

    private void add(TokenStore tokens, Arguments command) throws IOException {
        String name = name(command);
        if (!Credential.isValidName(name)) {
            throw new IOException(
                    "'%s' is not a valid name: use %s".formatted(name, Credential.NAME_RULE));
        }
        String label = command.value(ConsoleSpec.ROLE, Role.VIEWER.label());
        Role role =
                Role.of(label)
                        .orElseThrow(() ->
                                new IOException(
                                        "'%s' is not a role; use viewer, operator or admin"
                                                .formatted(label)));
        AuditEntry entry = begin("token add %s --role %s".formatted(name, role.label()));
        Optional<String> text = tokens.add(name, role);
        end(entry, text.isPresent());
        out.println(
                text.orElseThrow(() ->
                        new IOException(
                                ("token '%1$s' already exists; remove it first:"
                                                + " aplomb console token remove %2$s")
                                        .formatted(name, ShellQuoting.quoted(name)))));
    }

    private void remove(TokenStore tokens, String name) throws IOException {
        AuditEntry entry = begin("token remove " + name);
        boolean removed = tokens.remove(name);
        end(entry, removed);
        if (!removed) {
            throw new IOException(
                    "there is no token '%s'; see aplomb console token list".formatted(name));
        }
    }

    private AuditEntry begin(String what) throws IOException {
        return access.audit().begin(author, System.currentTimeMillis(), what);
    }

    private void end(AuditEntry entry, boolean done) throws IOException {
        access.audit().end(entry, done ? "done" : "not done");
    }

    private void list(TokenStore tokens) throws IOException {
        for (TokenStore.Token token : tokens.tokens()) {
            out.printf(
                    "%-20s %-8s since %s%n",
                    token.name(),
                    token.role().label(),
                    Instant.ofEpochMilli(token.madeMs()).truncatedTo(ChronoUnit.SECONDS));
        }
    }
}

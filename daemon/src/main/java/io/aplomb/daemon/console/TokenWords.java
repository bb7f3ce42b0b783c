package io.aplomb.daemon.console;

import io.aplomb.console.access.Role;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.console.audit.AuditLog.Author;
import io.aplomb.console.audit.Deed;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * {@code aplomb console token ...}; a console that runs knows of it at its next question, and its
 * audit log has it.
 */
final class TokenWords {

    /** In the audit log, where others have an address. */
    private static final String TERMINAL = "terminal";

    private final Path folder;
    private final Author author;
    private final PrintStream out;

    /**
     * @param folder of the console
     * @param person who calls, for the audit log
     */
    TokenWords(Path folder, String person, PrintStream out) {
        this.folder = folder;
        this.author = new Author(person, "", TERMINAL);
        this.out = out;
    }

    /**
     * Does what the words after {@code token} say.
     *
     * @throws IOException why not, for a person
     */
    void carryOut(ParseResult token) throws IOException {
        if (!token.hasSubcommand()) {
            throw new ParameterException(
                    token.commandSpec().commandLine(), "Name a command, one of those below.");
        }
        ParseResult command = token.subcommand();
        TokenStore tokens = new TokenStore(folder);
        switch (command.commandSpec().name()) {
            case ConsoleSpec.ADD -> add(tokens, command);
            case ConsoleSpec.REMOVE -> remove(tokens, name(command));
            default -> list(tokens);
        }
        out.flush();
    }

    private static String name(ParseResult command) {
        return command.matchedPositionalValue(0, "");
    }

    private void add(TokenStore tokens, ParseResult command) throws IOException {
        String name = name(command);
        if (!TokenStore.mayBeNamed(name)) {
            throw new IOException(
                    "'%s' cannot be a name: it has letters, digits and . _ @ - only, at most 64"
                            .formatted(name));
        }
        Role role = command.matchedOptionValue(ConsoleSpec.ROLE, Role.VIEWER);
        Deed deed = begin("token add %s --role %s".formatted(name, role.word()));
        Optional<String> text = tokens.add(name, role);
        end(deed, text.isPresent());
        out.println(
                text.orElseThrow(
                        () ->
                                new IOException(
                                        ("there is a token '%1$s' already; take it away first:"
                                                        + " aplomb console token remove %1$s")
                                                .formatted(name))));
    }

    private void remove(TokenStore tokens, String name) throws IOException {
        Deed deed = begin("token remove " + name);
        boolean removed = tokens.remove(name);
        end(deed, removed);
        if (!removed) {
            throw new IOException(
                    "there is no token '%s'; aplomb console token list tells which there are"
                            .formatted(name));
        }
    }

    private Deed begin(String what) throws IOException {
        return new AuditLog(folder).begin(author, System.currentTimeMillis(), what);
    }

    private void end(Deed deed, boolean done) throws IOException {
        new AuditLog(folder).end(deed, done ? "done" : "not done");
    }

    private void list(TokenStore tokens) throws IOException {
        for (TokenStore.Token token : tokens.tokens()) {
            out.printf(
                    "%-20s %-8s since %s%n",
                    token.name(),
                    token.role().word(),
                    Instant.ofEpochMilli(token.madeMs()).truncatedTo(ChronoUnit.SECONDS));
        }
    }
}

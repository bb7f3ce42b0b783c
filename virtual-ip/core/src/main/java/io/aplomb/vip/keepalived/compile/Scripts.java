package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.vip.keepalived.syntax.Term;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.ScriptUser;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parser for the script commands in a configuration. */
final class Scripts {

    private Scripts() {}

    /** Parses {@code PROGRAM|"PROGRAM ARGUMENT ..." [USER [GROUP]]}. */
    static Script withUser(Line line) throws InvalidLineException {
        Term term = line.takeTerm("a program, in quotes when it has arguments");
        return script(line, term, line.hasNext() ? user(line) : null);
    }

    /**
     * Parses {@code PROGRAM|"PROGRAM ARGUMENT ..."} and warns of further tokens, because the
     * program runs without its unquoted arguments.
     */
    static Script withoutUser(Line line) throws InvalidLineException {
        Term term = line.takeTerm("a program, in quotes when it has arguments");
        if (line.hasNext()) {
            ConfigToken extra = line.rest().getFirst();
            line.warning(
                    extra,
                    "only '%s' is run, without '%s'".formatted(term.word(), extra.text()),
                    "put the program and its arguments together in quotes");
        }
        return script(line, term, null);
    }

    private static Script script(Line line, Term term, @Nullable ScriptUser user)
            throws InvalidLineException {
        List<String> arguments = splitArguments(line, term);
        if (arguments.isEmpty()) {
            throw line.invalid(term.word(), "the program name is empty");
        }
        return new Script(arguments, user, term.word().position());
    }

    /** Parses {@code USER [GROUP]}. */
    static ScriptUser user(Line line) throws InvalidLineException {
        String user = line.take("a user").text();
        return new ScriptUser(user, line.hasNext() ? line.take("a group").text() : null);
    }

    /** Splits a command line at whitespace outside quotes. */
    private static List<String> splitArguments(Line line, Term term) throws InvalidLineException {
        List<String> arguments = new ArrayList<>();
        String text = term.decoded();
        StringBuilder argument = new StringBuilder();
        boolean inArgument = false;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                if (c == quote) {
                    quote = 0;
                } else {
                    argument.append(c);
                }
            } else if (c == '\'' || c == '"') {
                quote = c;
                inArgument = true;
            } else if (c == ' ' || c == '\t' || c == '\n') {
                if (inArgument) {
                    arguments.add(argument.toString());
                }
                argument.setLength(0);
                inArgument = false;
            } else {
                argument.append(c);
                inArgument = true;
            }
        }
        if (quote != 0) {
            throw line.invalid(term.word(), "unterminated quote in the command line");
        }
        if (inArgument) {
            arguments.add(argument.toString());
        }
        return arguments;
    }

    /** Returns the script with the given user, unless it already has one. */
    static @Nullable Script withDefaultUser(@Nullable Script script, @Nullable ScriptUser user) {
        return script == null || script.user() != null || user == null
                ? script
                : new Script(script.command(), user, script.position());
    }
}

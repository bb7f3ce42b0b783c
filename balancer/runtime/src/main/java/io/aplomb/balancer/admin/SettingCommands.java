package io.aplomb.balancer.admin;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.balancer.state.DynamicCookies;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** Runtime API commands for process variables, dynamic cookies and session modes. */
final class SettingCommands {
    private static final String SCOPE = "proc.";
    private static final String NO_NAME = "Missing process-wide variable identifier.\n";

    private final RuntimeCommands.Context context;

    SettingCommands(RuntimeCommands.Context context) {
        this.context = context;
    }

    String getVariable(List<String> arguments) {
        if (arguments.isEmpty()) {
            return NO_NAME;
        }
        String name = arguments.getFirst();
        VariableName parsed = name.startsWith(SCOPE) ? VariableName.parse(name) : null;
        Value value = parsed == null ? null : context.process().variable(parsed);
        if (value == null) {
            return "Variable not found.\n";
        }
        return "%s: type=%s value=<%s>"
                .formatted(
                        name,
                        value.type().name().toLowerCase(Locale.ROOT),
                        Objects.requireNonNullElse(value.asText(), "").replaceAll("[^ -~]", "."));
    }

    String setVariable(List<String> arguments, CommandSession session)
            throws RefusedChangeException {
        if (!session.isModeEnabled(Command.EXPERIMENTAL_MODE)) {
            return "This command is restricted to experimental mode only.\n";
        }
        if (arguments.isEmpty()) {
            return NO_NAME;
        }
        boolean format = arguments.size() > 1 && arguments.get(1).equals("fmt");
        int last = format || (arguments.size() > 1 && arguments.get(1).equals("expr")) ? 2 : 1;
        if (arguments.size() <= last) {
            return "Missing either 'expr', 'fmt' or expression.\n";
        }
        if (arguments.size() > last + 1) {
            return last == 1
                    ? "'set var': arg type must be either 'expr' or 'fmt' but got '%s'."
                            .formatted(arguments.get(1))
                    : "Too many arguments. Spaces must be escaped using a backslash.\n";
        }
        String name = arguments.getFirst();
        if (name.matches("(sess|txn|req|res|check)\\..+")) {
            return "'set var': cannot set variable '%s', only scope 'proc' is permitted here."
                    .formatted(name);
        }
        context.process()
                .set(
                        context.running()
                                .get()
                                .config()
                                .parser()
                                .variable(name, arguments.get(last), format));
        return "";
    }

    String enableCookies(List<String> arguments, boolean on) throws RefusedChangeException {
        cookies(arguments).enable(on);
        return "";
    }

    String setCookieKey(List<String> arguments) throws RefusedChangeException {
        DynamicCookies cookies = cookies(arguments);
        if (arguments.size() < 2) {
            return "String value expected.\n";
        }
        cookies.key(arguments.get(1));
        return "";
    }

    private DynamicCookies cookies(List<String> arguments) throws RefusedChangeException {
        return MembershipCommands.backend(context.running().get(), arguments).dynamicCookies();
    }

    static String mode(Command mode, List<String> arguments, CommandSession session) {
        if (arguments.isEmpty()) {
            return mode.keywords().getFirst()
                    + (session.isModeEnabled(mode) ? " is ON\n" : " is OFF\n");
        }
        session.switchMode(mode, arguments.getFirst().equals("on"));
        return "";
    }

    static String severityOutput(List<String> arguments, CommandSession session) {
        if (arguments.isEmpty()
                || !Set.of("none", "number", "string").contains(arguments.getFirst())) {
            return "one of 'none', 'number', 'string' is a required argument\n";
        }
        session.severityOutput(
                StatsSocket.SeverityOutput.valueOf(arguments.getFirst().toUpperCase(Locale.ROOT)));
        return "";
    }
}

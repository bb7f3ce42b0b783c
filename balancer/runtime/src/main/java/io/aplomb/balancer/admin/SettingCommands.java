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

    private final RuntimeCommands.Surroundings around;

    SettingCommands(RuntimeCommands.Surroundings around) {
        this.around = around;
    }

    String getVariable(List<String> rest) {
        if (rest.isEmpty()) {
            return NO_NAME;
        }
        String name = rest.getFirst();
        VariableName parsed = name.startsWith(SCOPE) ? VariableName.parse(name) : null;
        Value value = parsed == null ? null : around.process().variable(parsed);
        if (value == null) {
            return "Variable not found.\n";
        }
        return "%s: type=%s value=<%s>"
                .formatted(
                        name,
                        value.type().name().toLowerCase(Locale.ROOT),
                        Objects.requireNonNullElse(value.asText(), "").replaceAll("[^ -~]", "."));
    }

    String setVariable(List<String> rest, CommandSession session) throws RefusedChangeException {
        if (!session.isIn(Command.EXPERIMENTAL_MODE)) {
            return "This command is restricted to experimental mode only.\n";
        }
        if (rest.isEmpty()) {
            return NO_NAME;
        }
        boolean format = rest.size() > 1 && rest.get(1).equals("fmt");
        int last = format || (rest.size() > 1 && rest.get(1).equals("expr")) ? 2 : 1;
        if (rest.size() <= last) {
            return "Missing either 'expr', 'fmt' or expression.\n";
        }
        if (rest.size() > last + 1) {
            return last == 1
                    ? "'set var': arg type must be either 'expr' or 'fmt' but got '%s'."
                            .formatted(rest.get(1))
                    : "Too many arguments. Spaces must be escaped using a backslash.\n";
        }
        String name = rest.getFirst();
        if (name.matches("(sess|txn|req|res|check)\\..+")) {
            return "'set var': cannot set variable '%s', only scope 'proc' is permitted here."
                    .formatted(name);
        }
        around.process()
                .set(
                        around.running()
                                .get()
                                .config()
                                .parser()
                                .variable(name, rest.get(last), format));
        return "";
    }

    String enableCookies(List<String> rest, boolean on) throws RefusedChangeException {
        cookies(rest).enable(on);
        return "";
    }

    String setCookieKey(List<String> rest) throws RefusedChangeException {
        DynamicCookies cookies = cookies(rest);
        if (rest.size() < 2) {
            return "String value expected.\n";
        }
        cookies.key(rest.get(1));
        return "";
    }

    private DynamicCookies cookies(List<String> rest) throws RefusedChangeException {
        return MembershipCommands.backend(around.running().get(), rest).dynamicCookies();
    }

    static String mode(Command mode, List<String> rest, CommandSession session) {
        if (rest.isEmpty()) {
            return mode.words().getFirst() + (session.isIn(mode) ? " is ON\n" : " is OFF\n");
        }
        session.switchMode(mode, rest.getFirst().equals("on"));
        return "";
    }

    static String severityOutput(List<String> rest, CommandSession session) {
        if (rest.isEmpty() || !Set.of("none", "number", "string").contains(rest.getFirst())) {
            return "one of 'none', 'number', 'string' is a required argument\n";
        }
        session.severityOutput(
                StatsSocket.SeverityOutput.valueOf(rest.getFirst().toUpperCase(Locale.ROOT)));
        return "";
    }
}

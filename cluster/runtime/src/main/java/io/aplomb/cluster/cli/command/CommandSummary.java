package io.aplomb.cluster.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The description of a command for the history, the events and the log, which users without access
 * to the configuration can read. Any agent may take a password under any name, so a value is shown
 * only if it is a number, a duration, an IPv4 address or a keyword, and its name does not suggest a
 * secret.
 */
final class CommandSummary {
    private static final String MASK = "***";

    private static final Pattern SECRET_NAME =
            Pattern.compile(
                    "(?i)pass|pwd|secret|token|key|community|credential|auth|(?<![a-z])pin(?!g)");

    private static final Pattern HARMLESS_VALUE =
            Pattern.compile(
                    "(?i)|-?\\d{1,7}(ms|s|m|min|h)?|\\d{1,3}(\\.\\d{1,3}){3}(/\\d+)?|[-+]?INFINITY"
                            + "|true|false|yes|no|on|off|started|stopped|promoted|unpromoted|master|slave"
                            + "|ignore|stop|freeze|demote|restart|block|fence|standby|reboot");

    /** The options of crm_attribute that set a value, which may be attached to them. */
    private static final Pattern VALUE_OPTION =
            Pattern.compile("-[a-zA-Z]*?v|--(update|attr-value)");

    /** An argument that cannot hold XML, a URL or a value. */
    private static final Pattern PLAIN = Pattern.compile("(?!.*://)[\\w.:/#+-]*");

    private CommandSummary() {}

    /** Returns the command line with values masked. */
    static String of(String program, List<String> arguments) {
        List<String> shown = new ArrayList<>(List.of(program));
        boolean valueFollows = false;
        for (String argument : arguments) {
            var option = VALUE_OPTION.matcher(argument);
            boolean setsValue = program.equals("crm_attribute") && option.lookingAt();
            if (valueFollows) {
                shown.add(MASK);
            } else if (setsValue && option.end() < argument.length()) {
                shown.add(option.group() + " " + MASK);
            } else {
                shown.add(masked(argument));
            }
            valueFollows = !valueFollows && setsValue && option.end() == argument.length();
        }
        return String.join(" ", shown);
    }

    private static String masked(String argument) {
        int equals = argument.indexOf('=');
        String name = equals < 0 ? argument : argument.substring(0, equals);
        if (!PLAIN.matcher(name).matches()) {
            return MASK;
        }
        boolean harmless =
                equals < 0
                        || (!SECRET_NAME.matcher(name).find()
                                && HARMLESS_VALUE
                                        .matcher(argument.substring(equals + 1))
                                        .matches());
        return harmless ? argument : name + "=" + MASK;
    }
}

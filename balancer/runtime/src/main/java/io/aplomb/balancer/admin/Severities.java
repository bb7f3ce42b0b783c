package io.aplomb.balancer.admin;

import io.aplomb.balancer.model.StatsSocket.SeverityOutput;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Implementation of {@code severity-output}, which prefixes feedback, but not dumps, with a syslog
 * severity. The severity is inferred from the text: a modifying command returns nothing, one of a
 * few known messages, or an error.
 */
final class Severities {
    private static final Pattern DONE =
            Pattern.compile(
                    "New |Transaction |Server deleted|Backend (published|unpublished|deleted)|\\S+-mode is |OCSP Response updated|TLS ticket key updated|.* deleted( in .*)?!");
    private static final Pattern MOVED =
            Pattern.compile(
                    "IP changed |no need to change |\\S+ changed its FQDN|server ssl setting|[Ii]nvalid addr |provided port |\\w+ checks are not enabled on this server$");
    private static final Pattern PROGRESS = Pattern.compile("HTTP/|Committing |Inserting ");
    private static final Pattern NO_DUMP =
            Pattern.compile(
                    "No such |Require |Missing |Unknown (?!command)|Can't |Permission denied|Variable not found");

    private Severities() {}

    static String mark(Command command, String response, SeverityOutput form) {
        if (form == SeverityOutput.NONE || response.isEmpty() || startsWith(response, PROGRESS)) {
            return response;
        }
        boolean number = form == SeverityOutput.NUMBER;
        String info = (number ? "[6]: " : "[info]: ") + response;
        if (Set.of("show", "get", "help").contains(command.keywords().getFirst())
                || command == Command.ACME_STATUS) {
            if (!startsWith(response, NO_DUMP)) {
                return switch (command) {
                    case SHOW_VERSION, SHOW_CLI_LEVEL, GET_VAR, HELP -> info;
                    default -> response;
                };
            }
        } else if (startsWith(response, DONE)) {
            return info;
        } else if (startsWith(response, MOVED)) {
            return (number ? "[4]: " : "[warning]: ") + response;
        }
        return (number ? "[3]: " : "[err]: ") + response;
    }

    private static boolean startsWith(String response, Pattern pattern) {
        return pattern.matcher(response).lookingAt();
    }
}

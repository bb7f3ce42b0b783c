package io.aplomb.monitoring.cli;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parser for Mon's command line, following Getopt::Long: {@code -c FILE}, {@code -c=FILE} or {@code
 * --configfile FILE}. Short options cannot be bundled.
 */
final class MonOptions {

    /** Option with Mon's short and long name. Aplomb's own options have no short name. */
    enum Option {
        ALERTS("a", "alertdir", true),
        AUTHORITY("A", "authfile", true),
        BASE("b", "basedir", true),
        CONFIGURATION_FOLDER("B", "cfbasedir", true),
        FILE("c", "configfile", true),
        DEBUG("d", "debug", false),
        SCRIPT_STATE("D", "statedir", true),
        FORK("f", "fork", false),
        HELP("h", "help", false),
        SLEEP("i", "sleep", true),
        HISTORY("k", "maxkeep", true),
        LOGS("L", "logdir", true),
        PROCESSES("m", "maxprocs", true),
        FACILITY("O", "syslogfacility", true),
        PORT("p", "port", true),
        PID_FILE("P", "pidfile", true),
        RANDOM_START("r", "randstart", true),
        MONITORS("s", "scriptdir", true),
        STOPPED("S", "stopped", false),
        TRAP_PORT("t", "trapport", true),
        VERSION("v", "version", false),
        CHECK("", "check", false),
        STATE("", "state", true);

        private final String letter;
        private final String longName;
        private final boolean valued;

        Option(String letter, String longName, boolean valued) {
            this.letter = letter;
            this.longName = longName;
            this.valued = valued;
        }

        static Stream<String> names() {
            return Stream.of(values())
                    .flatMap(each -> Stream.of("-" + each.letter, "--" + each.longName))
                    .filter(name -> name.length() > 1);
        }
    }

    /** Thrown for an invalid command line. */
    static final class UsageException extends Exception {
        private static final long serialVersionUID = 1L;

        UsageException(String message) {
            super(message);
        }
    }

    private final Map<Option, String> values = new HashMap<>();

    private MonOptions() {}

    /** Returns an empty command line. */
    static MonOptions none() {
        return new MonOptions();
    }

    /**
     * Parses the arguments after {@code aplomb mon}. A positional argument names the configuration
     * file.
     */
    static MonOptions parse(List<String> arguments) throws UsageException {
        MonOptions parsed = new MonOptions();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String argument = rest.next();
            if (argument.startsWith("-") && argument.length() > 1) {
                parsed.parseOption(argument, rest);
            } else if (parsed.values.put(Option.FILE, argument) != null) {
                throw new UsageException(
                        "only one file can be read: unexpected argument '%s'".formatted(argument));
            }
        }
        return parsed;
    }

    private void parseOption(String argument, Iterator<String> rest) throws UsageException {
        String[] parts = argument.replaceFirst("--?", "").split("=", 2);
        Option option = option(argument, parts[0]);
        if (!option.valued) {
            values.put(option, "");
        } else if (parts.length == 2) {
            values.put(option, parts[1]);
        } else if (rest.hasNext()) {
            values.put(option, rest.next());
        } else {
            throw new UsageException(argument + " needs a value");
        }
    }

    private static Option option(String argument, String name) throws UsageException {
        if (name.equals("M") || name.equals("m4")) {
            throw new UsageException("-M is not supported: run m4 first, as in m4 FILE > mon.cf");
        }
        if (name.equals("l") || name.equals("loadstate")) {
            throw new UsageException("-l is not needed: the state is always kept across restarts");
        }
        for (Option each : Option.values()) {
            if (!name.isEmpty() && (name.equals(each.letter) || name.equals(each.longName))) {
                return each;
            }
        }
        throw new UsageException(
                "there is no option %s; valid options: %s"
                        .formatted(argument, Option.names().collect(Collectors.joining(" "))));
    }

    boolean has(Option option) {
        return values.containsKey(option);
    }

    Optional<String> text(Option option) {
        return Optional.ofNullable(values.get(option));
    }
}

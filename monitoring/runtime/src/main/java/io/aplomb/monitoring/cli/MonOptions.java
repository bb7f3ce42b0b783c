package io.aplomb.monitoring.cli;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Mon's command line, as its Getopt::Long takes it: {@code -c FILE}, {@code -c=FILE}, {@code
 * --configfile FILE}; short options never stand together.
 */
final class MonOptions {

    /** An option by the letter that Mon has for it; those of this program alone have none. */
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

    /** What is wrong with the words. */
    static final class UsageException extends Exception {
        private static final long serialVersionUID = 1L;

        UsageException(String message) {
            super(message);
        }
    }

    private final Map<Option, String> values = new HashMap<>();

    private MonOptions() {}

    /** Reads the words after {@code aplomb mon}. One that is no option is the file to read. */
    static MonOptions parse(List<String> words) throws UsageException {
        MonOptions read = new MonOptions();
        Iterator<String> rest = words.iterator();
        while (rest.hasNext()) {
            String word = rest.next();
            if (word.startsWith("-") && word.length() > 1) {
                read.take(word, rest);
            } else if (read.values.put(Option.FILE, word) != null) {
                throw new UsageException(
                        "one file alone can be read: '%s' is too many".formatted(word));
            }
        }
        return read;
    }

    private void take(String word, Iterator<String> rest) throws UsageException {
        String[] parts = word.replaceFirst("--?", "").split("=", 2);
        Option option = option(word, parts[0]);
        if (!option.valued) {
            values.put(option, "");
        } else if (parts.length == 2) {
            values.put(option, parts[1]);
        } else if (rest.hasNext()) {
            values.put(option, rest.next());
        } else {
            throw new UsageException(word + " needs a value");
        }
    }

    private static Option option(String word, String name) throws UsageException {
        if (name.equals("M") || name.equals("m4")) {
            throw new UsageException(
                    "-M is not taken: write what m4 makes into a file first, m4 FILE > mon.cf");
        }
        if (name.equals("l") || name.equals("loadstate")) {
            throw new UsageException("-l is not needed: what is known is kept across restarts");
        }
        for (Option each : Option.values()) {
            if (!name.isEmpty() && (name.equals(each.letter) || name.equals(each.longName))) {
                return each;
            }
        }
        throw new UsageException(
                "there is no option %s; there are %s"
                        .formatted(word, Option.names().collect(Collectors.joining(" "))));
    }

    boolean has(Option option) {
        return values.containsKey(option);
    }

    Optional<String> text(Option option) {
        return Optional.ofNullable(values.get(option));
    }
}

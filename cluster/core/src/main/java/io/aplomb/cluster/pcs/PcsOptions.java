package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The options of a command line. They may appear in any position, and a long option may be
 * abbreviated to a unique prefix. Immutable.
 *
 * @param values the values by full option name, including dashes; empty for an option without a
 *     value
 */
record PcsOptions(Map<String, String> values) {

    private static final String WAIT = "--wait";
    private static final String MASTER = "--master";

    private static final Set<String> WITHOUT_VALUE =
            Set.of(
                    "--debug",
                    "--version",
                    "--help",
                    "--fullhelp",
                    "--force",
                    "--skip-offline",
                    "--autodelete",
                    "--simulate",
                    "--all",
                    "--full",
                    "--local",
                    WAIT,
                    "--config",
                    "--start",
                    "--enable",
                    "--disabled",
                    "--off",
                    "--brief",
                    "--safe",
                    "--no-strict",
                    "--strict",
                    "--pacemaker",
                    "--corosync",
                    "--no-default-ops",
                    "--defaults",
                    "--nodesc",
                    "--master",
                    "--promoted",
                    "--no-watchdog-validation",
                    "--no-cluster-uuid",
                    "--no-keys-sync",
                    "--hide-inactive",
                    "--monitor",
                    "--groups",
                    "--expired",
                    "--no-expire-check",
                    "--overwrite",
                    "--agent-validation");

    private static final Set<String> WITH_VALUE =
            Set.of(
                    "--request-timeout",
                    "--name",
                    "--group",
                    "--node",
                    "--from",
                    "--to",
                    "--after",
                    "--before",
                    "--corosync_conf",
                    "--booth-conf",
                    "--booth-key",
                    "--output-format",
                    "--timing",
                    "--witness",
                    "--token");

    private static final Set<String> SHORT_WITH_VALUE = Set.of("-f", "-p", "-u");

    private static final Pattern NEGATIVE_NUMBER =
            Pattern.compile("-(?i:\\d+|infinity|inf|nan|\\d*\\.?\\d+(e[-+]?\\d+)?|\\d+\\.)");

    PcsOptions {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /**
     * A parsed command line.
     *
     * @param deprecations warnings about deprecated syntax
     */
    record Parsed(List<String> args, PcsOptions options, List<String> deprecations) {}

    /**
     * Parses a command line.
     *
     * @throws InvalidCommand if an option is unknown or repeated
     */
    static Parsed parse(List<String> line) {
        List<String> args = new ArrayList<>();
        List<String> negative = new ArrayList<>();
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < line.size(); i++) {
            String arg = line.get(i);
            if (arg.equals("--")) {
                args.addAll(line.subList(i + 1, line.size()));
                negative.clear();
                break;
            }
            if (!arg.startsWith("-") || arg.equals("-") || NEGATIVE_NUMBER.matcher(arg).matches()) {
                args.add(arg);
                if (arg.startsWith("-") && !arg.equals("-")) {
                    negative.add(arg);
                }
                continue;
            }
            boolean more = i + 1 < line.size();
            boolean took = take(arg, more ? line.get(i + 1) : null, values);
            i += took ? 1 : 0;
        }
        List<String> deprecations = new ArrayList<>();
        if (!negative.isEmpty()) {
            deprecations.add(
                    "Using '"
                            + String.join("', '", negative)
                            + "' without '--' is deprecated, those parameters will be considered"
                            + " position independent options in future pcs versions");
        }
        if (values.remove(MASTER) != null) {
            deprecations.add(
                    "Option '--master' is deprecated and has been replaced by option '--promoted'");
            put("--promoted", "", values);
        }
        return new Parsed(args, new PcsOptions(values), deprecations);
    }

    /** Parses one option, and returns whether it consumed the next argument as its value. */
    private static boolean take(String arg, @Nullable String next, Map<String, String> values) {
        return arg.startsWith("--") ? takeLong(arg, next, values) : takeShort(arg, next, values);
    }

    private static boolean takeLong(String arg, @Nullable String next, Map<String, String> values) {
        int equals = arg.indexOf('=');
        String supplied = equals < 0 ? arg : arg.substring(0, equals);
        String name = fullName(supplied);
        if (WITHOUT_VALUE.contains(name)) {
            if (equals >= 0 && !name.equals(WAIT)) {
                throw InvalidCommand.usageBecause("option " + name + " must not have an argument");
            }
            put(name, equals < 0 ? "" : arg.substring(equals + 1), values);
            return false;
        }
        if (equals >= 0) {
            put(name, arg.substring(equals + 1), values);
            return false;
        }
        if (next == null) {
            throw InvalidCommand.usageBecause("option " + name + " requires argument");
        }
        put(name, next, values);
        return true;
    }

    private static boolean takeShort(
            String arg, @Nullable String next, Map<String, String> values) {
        String name = arg.substring(0, 2);
        if (name.equals("-h")) {
            put("--help", "", values);
            return false;
        }
        if (!SHORT_WITH_VALUE.contains(name)) {
            throw InvalidCommand.usageBecause("option " + name + " not recognized");
        }
        if (arg.length() > 2) {
            put(name, arg.substring(2), values);
            return false;
        }
        if (next == null) {
            throw InvalidCommand.usageBecause("option " + name + " requires argument");
        }
        put(name, next, values);
        return true;
    }

    private static String fullName(String supplied) {
        if (WITHOUT_VALUE.contains(supplied) || WITH_VALUE.contains(supplied)) {
            return supplied;
        }
        Set<String> candidates = new TreeSet<>();
        for (Set<String> names : List.of(WITHOUT_VALUE, WITH_VALUE)) {
            for (String name : names) {
                if (name.startsWith(supplied)) {
                    candidates.add(name);
                }
            }
        }
        if (candidates.isEmpty()) {
            throw InvalidCommand.usageBecause("option " + supplied + " not recognized");
        }
        if (candidates.size() > 1) {
            throw InvalidCommand.usageBecause("option " + supplied + " not a unique prefix");
        }
        return candidates.iterator().next();
    }

    private static void put(String name, String value, Map<String, String> values) {
        if (values.putIfAbsent(name, value) != null) {
            throw InvalidCommand.because(name + " can only be used once");
        }
    }

    /**
     * Adds {@code -f} if the CIB comes from a file. The caller that read the file removed the
     * option, but many commands must reject it.
     */
    PcsOptions onFile(boolean file) {
        if (!file) {
            return this;
        }
        Map<String, String> more = new LinkedHashMap<>(values);
        more.put("-f", "");
        return new PcsOptions(more);
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    boolean force() {
        return has("--force");
    }

    /** Rejects options that the command does not support. {@code --debug} is always allowed. */
    void only(String... supported) {
        Set<String> others = new TreeSet<>(values.keySet());
        others.removeAll(Set.of(supported));
        others.remove("--debug");
        if (!others.isEmpty()) {
            throw InvalidCommand.because(
                    "Specified "
                            + ListFormatter.plural(others, "option")
                            + " "
                            + ListFormatter.list(others)
                            + (others.size() == 1 ? " is" : " are")
                            + " not supported in this command");
        }
    }

    /** Rejects more than one of the options. */
    void atMostOne(String... exclusive) {
        Set<String> supplied = new TreeSet<>(Set.of(exclusive));
        supplied.retainAll(values.keySet());
        if (supplied.size() > 1) {
            throw InvalidCommand.because(
                    "Only one of " + ListFormatter.list(supplied) + " can be used");
        }
    }

    /** Rejects the incompatible options if the first one is present. */
    void without(String checked, String... incompatible) {
        Set<String> supplied = new TreeSet<>(Set.of(incompatible));
        supplied.retainAll(values.keySet());
        if (has(checked) && !supplied.isEmpty()) {
            throw InvalidCommand.because(
                    "'" + checked + "' cannot be used with " + ListFormatter.list(supplied));
        }
    }

    /**
     * Returns the value of {@code --output-format}, by default {@code text}.
     *
     * @param supported the formats that the command supports
     */
    String outputFormat(String... supported) {
        String format = value("--output-format").orElse("text");
        if (!List.of(supported).contains(format)) {
            Set<String> sorted = new TreeSet<>(Set.of(supported));
            throw InvalidCommand.because(
                    "Unknown value '"
                            + format
                            + "' for '--output-format' option. Supported "
                            + ListFormatter.plural(sorted, "value")
                            + (sorted.size() == 1 ? " is: " : " are: ")
                            + ListFormatter.list(sorted));
        }
        return format;
    }
}

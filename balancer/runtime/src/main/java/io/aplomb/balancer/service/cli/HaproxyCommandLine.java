package io.aplomb.balancer.service.cli;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Parser for HAProxy's command line (management.txt section 3).
 *
 * <p>The syntax differs from getopt: {@code -db}, {@code -vv} and {@code -sf} are single options
 * rather than clusters, an option's argument must be separate from it, and any other option that
 * starts with {@code -d} is a debug flag. No state outlives {@link #parse}.
 */
final class HaproxyCommandLine {
    private final List<String> tokens;
    private int next;

    private final List<String> files = new ArrayList<>();
    private final Set<HaproxyOption> flags = EnumSet.noneOf(HaproxyOption.class);
    private final List<String> debugFlags = new ArrayList<>();
    private final List<Integer> formerPids = new ArrayList<>();
    private Optional<String> pidFile = Optional.empty();
    private Optional<String> directory = Optional.empty();
    private Optional<String> peer = Optional.empty();
    private Optional<String> condition = Optional.empty();
    private Optional<String> signal = Optional.empty();
    private final List<String> masterSockets = new ArrayList<>();
    private Optional<String> formerSocket = Optional.empty();
    private OptionalInt maxConnections = OptionalInt.empty();
    private OptionalInt defaultMaxConnections = OptionalInt.empty();
    private OptionalInt memoryMb = OptionalInt.empty();

    private HaproxyCommandLine(List<String> tokens) {
        this.tokens = tokens;
    }

    /**
     * Parses the arguments after {@code aplomb proxy}.
     *
     * @throws UsageException for an unknown option, or a missing or non-numeric argument
     */
    static HaproxyArguments parse(List<String> tokens) throws UsageException {
        var line = new HaproxyCommandLine(List.copyOf(tokens));
        line.read();
        return new HaproxyArguments(
                line.files,
                line.flags,
                line.debugFlags,
                line.pidFile,
                line.directory,
                line.peer,
                line.condition,
                line.maxConnections,
                line.defaultMaxConnections,
                line.memoryMb,
                line.masterSockets,
                line.formerSocket,
                line.formerPids,
                line.signal);
    }

    /** Signals a command line for which HAProxy would print its usage text. */
    static final class UsageException extends Exception {
        private static final long serialVersionUID = 1L;

        UsageException(String message) {
            super(message);
        }
    }

    private void read() throws UsageException {
        while (next < tokens.size()) {
            String token = tokens.get(next++);
            if (token.equals("--")) {
                files.addAll(tokens.subList(next, tokens.size()));
                next = tokens.size();
            } else {
                parseOption(option(token), token);
            }
        }
    }

    private static HaproxyOption option(String token) throws UsageException {
        for (HaproxyOption option : HaproxyOption.values()) {
            if (option.option().equals(token)) {
                return option;
            }
        }
        if (token.startsWith("-d")) {
            return HaproxyOption.DEBUG;
        }
        throw new UsageException(
                token.startsWith("-")
                        ? "unknown option '" + token + "'"
                        : "unexpected '"
                                + token
                                + "': a configuration file is given with -f, or after --");
    }

    private void parseOption(HaproxyOption option, String token) throws UsageException {
        switch (option) {
            case FILE -> files.add(argument(token));
            case PID_FILE -> pidFile = Optional.of(argument(token));
            case DIRECTORY -> directory = Optional.of(argument(token));
            case PEER -> peer = Optional.of(argument(token));
            case MAX_CONNECTIONS -> maxConnections = OptionalInt.of(number(token));
            case DEFAULT_MAX_CONNECTIONS -> defaultMaxConnections = OptionalInt.of(number(token));
            case MEMORY -> memoryMb = OptionalInt.of(number(token));
            case DEBUG -> debug(token);
            case SIGNAL -> signal = Optional.of(argument(token));
            case CONDITION -> {
                flags.add(option);
                condition = Optional.of(argument(token));
            }
            case MASTER_SOCKET -> masterSockets.add(argument(token));
            case TRANSFER -> {
                flags.add(option);
                formerSocket = Optional.of(argument(token));
            }
            case FINISH, TERMINATE -> {
                flags.add(option);
                parsePids();
            }
            case CHECK,
                    VERSION,
                    VERSION_FULL,
                    FOREGROUND,
                    DAEMON,
                    QUIET,
                    VERBOSE,
                    ZERO_WARNING,
                    MASTER,
                    MASTER_SYSTEMD ->
                    flags.add(option);
        }
    }

    private void debug(String token) {
        if (token.equals("-d")) {
            flags.add(HaproxyOption.DEBUG);
        } else {
            debugFlags.add(token);
        }
    }

    /** Consumes the PIDs that follow, as in {@code -sf $(cat pidfile)}; there may be none. */
    private void parsePids() throws UsageException {
        while (next < tokens.size() && tokens.get(next).matches("[0-9]{1,9}")) {
            int pid = Integer.parseInt(tokens.get(next++));
            if (pid == 0) { // For kill(2), 0 means the caller's whole process group.
                throw new UsageException("0 is not the id of a process");
            }
            formerPids.add(pid);
        }
    }

    private String argument(String option) throws UsageException {
        if (next == tokens.size()) {
            throw new UsageException("option '" + option + "' needs an argument");
        }
        return tokens.get(next++);
    }

    private int number(String option) throws UsageException {
        String text = argument(option);
        if (!text.matches("[0-9]{1,9}")) {
            throw new UsageException("option '" + option + "' needs a number, not '" + text + "'");
        }
        return Integer.parseInt(text);
    }
}

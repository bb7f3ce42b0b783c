package io.aplomb.balancer.admin;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The master socket commands, each with its keywords and its {@code help} line. */
enum MasterCommand {
    OPERATOR("operator", "lower the level of the current CLI session to operator"),
    RELOAD("reload", "reload the configuration"),
    SHOW_CLI_LEVEL("show cli level", "display the level of the current CLI session"),
    SHOW_CLI_SOCKETS("show cli sockets", "dump list of cli sockets"),
    SHOW_PROC("show proc", "show processes status"),
    SHOW_STARTUP_LOGS("show startup-logs", "report logs emitted during startup"),
    SHOW_VERSION("show version", "show version of the current process"),
    USER("user", "lower the level of the current CLI session to user"),
    HELP("help", "help [<command>]", "list matching or all commands"),
    PROMPT("prompt", "toggle interactive mode with prompt"),
    QUIT("quit", "disconnect");

    private static final String LINE = "  %-39s : %s\n";

    private final List<String> words;
    private final String usage;
    private final String description;

    MasterCommand(String words, String description) {
        this(words, words, description);
    }

    MasterCommand(String words, String usage, String description) {
        this.usage = usage;
        this.words = Arrays.asList(words.split(" "));
        this.description = description;
    }

    static @Nullable MasterCommand of(List<String> line) {
        for (MasterCommand command : values()) {
            int count = command.words.size();
            if (line.size() >= count && line.subList(0, count).equals(command.words)) {
                return command;
            }
        }
        return null;
    }

    static String help(List<String> about) {
        return "The following commands are valid at this level:\n"
                + LINE.formatted("@!<pid>", "send a command to the <pid> process")
                + LINE.formatted("@<relative pid>", "send a command to the <relative pid> process")
                + LINE.formatted("@master", "send a command to the master process")
                + list(command -> about.isEmpty() || command.beginsAs(about));
    }

    static String unknown(List<String> line) {
        boolean similar = Arrays.stream(values()).anyMatch(command -> command.beginsAs(line));
        return similar
                ? "Unknown command, but maybe one of the following ones is a better match:\n"
                        + list(command -> command.beginsAs(line))
                : "Unknown command. Please enter one of the following commands only:\n"
                        + list(_ -> true);
    }

    private boolean beginsAs(List<String> line) {
        return words.getFirst().equals(line.getFirst());
    }

    private static String list(Predicate<MasterCommand> wanted) {
        StringBuilder out = new StringBuilder();
        for (MasterCommand command : values()) {
            if (command.compareTo(HELP) >= 0 || wanted.test(command)) {
                out.append(LINE.formatted(command.usage, command.description));
            }
        }
        return out.toString();
    }
}

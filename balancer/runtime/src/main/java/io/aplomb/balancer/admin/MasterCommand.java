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

    private final List<String> keywords;
    private final String usage;
    private final String description;

    MasterCommand(String keywords, String description) {
        this(keywords, keywords, description);
    }

    MasterCommand(String keywords, String usage, String description) {
        this.usage = usage;
        this.keywords = Arrays.asList(keywords.split(" "));
        this.description = description;
    }

    static @Nullable MasterCommand of(List<String> line) {
        for (MasterCommand command : values()) {
            int count = command.keywords.size();
            if (line.size() >= count && line.subList(0, count).equals(command.keywords)) {
                return command;
            }
        }
        return null;
    }

    static String help(List<String> topic) {
        return "The following commands are valid at this level:\n"
                + LINE.formatted("@!<pid>", "send a command to the <pid> process")
                + LINE.formatted("@<relative pid>", "send a command to the <relative pid> process")
                + LINE.formatted("@master", "send a command to the master process")
                + list(command -> topic.isEmpty() || command.hasSameFirstKeyword(topic));
    }

    static String unknown(List<String> line) {
        boolean similar =
                Arrays.stream(values()).anyMatch(command -> command.hasSameFirstKeyword(line));
        return similar
                ? "Unknown command, but maybe one of the following ones is a better match:\n"
                        + list(command -> command.hasSameFirstKeyword(line))
                : "Unknown command. Please enter one of the following commands only:\n"
                        + list(_ -> true);
    }

    private boolean hasSameFirstKeyword(List<String> line) {
        return keywords.getFirst().equals(line.getFirst());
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

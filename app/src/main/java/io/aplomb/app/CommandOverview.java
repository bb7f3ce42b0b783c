package io.aplomb.app;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The text of {@code aplomb --help}, which groups the commands by task. */
final class CommandOverview {
    private static final String HEADING = "  %-27s";
    private static final int COLUMNS = 80;

    private record Group(String task, List<String> commands) {
        Group(String task, String commands) {
            this(task, List.of(commands.split(" ")));
        }
    }

    private static final List<Group> GROUPS =
            List.of(
                    new Group("Build a whole platform", "init plan apply drill app"),
                    new Group("Operate it", "maintain machine restore rebuild ssh-key"),
                    new Group("Try it on this computer", "demo lab"),
                    new Group("See what happens", "status top logs history timeline availability"),
                    new Group("Find a problem", "doctor explain probe simulate report"),
                    new Group("Protect data", "db volume mirror backup site"),
                    new Group("Keep services running", "resource constraint tag ticket alert"),
                    new Group("Form a cluster", "cluster host node quorum stonith property"),
                    new Group(
                            "Run and configure", "daemon config secret system console completion"),
                    new Group("Run one component alone", "proxy cache vrrp mon moncmd links"));

    private CommandOverview() {}

    /**
     * Returns the text. Commands that belong to no group come last.
     *
     * @param commands the commands to show
     */
    static String text(Collection<String> commands) {
        StringBuilder text =
                new StringBuilder(
                        """
                        Usage: aplomb [--log-format human|json] COMMAND
                           or: aplomb --version

                        A high-availability platform in one program.

                        Commands:
                        """);
        List<String> others = new ArrayList<>(commands);
        for (Group group : GROUPS) {
            append(text, group.task(), group.commands().stream().filter(others::contains).toList());
            others.removeAll(group.commands());
        }
        append(text, "Other", others);
        return text.append(
                        """

                        'aplomb COMMAND --help' explains one command, 'aplomb help all' lists them all.
                        """)
                .toString();
    }

    private static void append(StringBuilder text, String task, List<String> commands) {
        if (commands.isEmpty()) {
            return;
        }
        StringBuilder line = new StringBuilder(HEADING.formatted(task));
        for (String command : commands) {
            if (line.length() + command.length() >= COLUMNS) {
                text.append(line).append('\n');
                line = new StringBuilder(HEADING.formatted(""));
            }
            line.append(' ').append(command);
        }
        text.append(line).append('\n');
    }
}

package io.aplomb.platform.compile;

import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The programs without which an application's build, release command, workers or jobs are certain
 * to fail. A program is left out wherever the shell's syntax leaves a doubt.
 */
final class CommandPrograms {
    /** The keywords and the built-in commands of the shell that can begin a command. */
    private static final Pattern SHELL_WORD =
            Pattern.compile(
                    "alias|case|cd|command|eval|exec|exit|export|for|hash|if|read|readonly|set"
                            + "|source|time|trap|type|ulimit|umask|unset|until|wait|while");

    /** The built-in commands that do not change how the shell finds the next program. */
    private static final Set<String> HARMLESS = Set.of("cd", "set", "ulimit", "umask");

    /** Any other path may be a file of the release, or one that an earlier command writes. */
    private static final Pattern PROGRAM =
            Pattern.compile("\\w[\\w.+-]*|/(usr|opt|s?bin)(/[\\w.+-]+)+");

    /** After one of these characters, {@code &&} need not separate two commands. */
    private static final Pattern QUOTING = Pattern.compile("['\"`\\\\(#<]");

    private CommandPrograms() {}

    /** Returns their names or absolute paths. */
    static List<String> of(Application application) {
        // An image has its own programs, and a command of root can install some.
        if (!(application.program() instanceof Program.WithCommands program)
                || program instanceof Program.Image
                || application.account().name().equals(Account.ROOT.name())) {
            return List.of();
        }
        Deployment parts = application.deployment();
        return Stream.of(
                        parts.dependencies().map(each -> each.command().line()).stream(),
                        parts.build().map(Deployment.BuildCommand::line).stream(),
                        parts.release().stream(),
                        parts.workers().stream().map(Deployment.Worker::command),
                        parts.jobs().stream().map(Deployment.Job::command))
                .flatMap(lines -> lines)
                .flatMap(line -> in(line).stream())
                .filter(each -> each.startsWith("/") || !program.environment().containsKey("PATH"))
                .distinct()
                .toList();
    }

    /** Returns the programs of the leading commands of a list that is joined by {@code &&}. */
    static List<String> in(String line) {
        List<String> programs = new ArrayList<>();
        // These can make up for a command that fails.
        if (line.contains("|") || line.contains(";") || line.strip().contains("\n")) {
            return programs;
        }
        for (String command : line.split("&&", -1)) {
            String first = command.strip().replaceFirst("^exec\\s+", "").split("\\s+", 2)[0];
            boolean shell = SHELL_WORD.matcher(first).matches() || first.matches("\\.|.*=.*");
            if (shell && !HARMLESS.contains(first)) {
                break;
            }
            if (!shell && PROGRAM.matcher(first).matches()) {
                programs.add(first);
            }
            if (QUOTING.matcher(command).find()) {
                break;
            }
        }
        return programs;
    }
}

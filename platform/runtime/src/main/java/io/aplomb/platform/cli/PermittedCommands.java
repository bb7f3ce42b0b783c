package io.aplomb.platform.cli;

import io.aplomb.base.ShellTokenizer;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.UsageException;
import io.aplomb.console.access.Role;
import io.aplomb.daemon.console.ConsoleCommand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The allow list of a colleague's ssh key. It names every command, operand and option, so that what
 * a later release adds is refused until it is listed here. Nothing in it names a file or a program,
 * and a viewer gets no log and no configuration, because those may hold secrets. Pure.
 */
final class PermittedCommands {
    /** An operand names a machine, an application or a release, and never a path or an option. */
    private static final Pattern OPERAND = Pattern.compile("\\w[\\w.-]*");

    private static final Map<String, String> LETTERS = Map.of("-f", "--follow", "-n", "--lines");

    /** The rules of one command are in the order of their roles. */
    private static final List<Rule> RULES =
            List.of(
                    view("status", 0, "--full --json"),
                    view("console", 0, "--stdio --snapshot"),
                    view("history", 1, "--since= --until= --json"),
                    view("timeline", 0, "--last --since= --events --json --lang="),
                    view("app releases", 1, ""),
                    view("app jobs", 1, ""),
                    view("db status", 1, "--json"),
                    view("db explain", 1, "--json"),
                    view("db history", 1, "--json"),
                    view("volume status", 1, "--json"),
                    view("backup status", 1, "--json"),
                    view("backup list", 1, "--json"),
                    view("site status", 0, "--json"),
                    inspect("logs", 1, "--lines="),
                    inspect(
                            "app logs",
                            1,
                            "--follow -f --since= --until= --lines= -n= --source= --text= --status= --slower= --checks"),
                    inspect("app releases", 2, ""),
                    change("app restart", 1, ""),
                    change("app rollback", 2, ""),
                    change("app cancel", 1, ""),
                    change("app maintenance", 2, ""),
                    change("db switchover", 1, "--to= --drain= --json"),
                    change("db restart", 2, "--json"),
                    change("backup run", 1, "--json"),
                    change("backup verify", 2, "--json"),
                    change("node standby", 1, ""),
                    change("node unstandby", 1, ""),
                    change("resource cleanup", 1, ""),
                    change("alert test", 0, ""));

    private PermittedCommands() {}

    /**
     * A command that may run.
     *
     * @param arguments those for {@code aplomb}, which are rebuilt from what has been checked
     * @param changes whether it changes the platform
     */
    record Permitted(List<String> arguments, boolean changes) {}

    /**
     * @param options the permitted ones; those that take a value end in {@code =}
     */
    private record Rule(
            Role role,
            boolean changes,
            List<String> command,
            int maxOperands,
            List<String> options) {
        boolean matches(List<String> line) {
            return line.size() >= command.size() && line.subList(0, command.size()).equals(command);
        }

        Permitted check(List<String> line) throws UsageException {
            Set<String> flags = new HashSet<>();
            Set<String> valued = new HashSet<>();
            options.forEach(
                    each -> (each.endsWith("=") ? valued : flags).add(each.replace("=", "")));
            Arguments parsed =
                    Arguments.of(line.subList(command.size(), line.size()), flags, valued);
            List<String> arguments = new ArrayList<>(command);
            for (String operand : parsed.operands()) {
                if (arguments.size() - command.size() == maxOperands
                        || !OPERAND.matcher(operand).matches()) {
                    throw new UsageException(
                            "the operand '%s' is not permitted".formatted(operand), List.of());
                }
                arguments.add(operand);
            }
            for (Map.Entry<String, String> option : parsed.options().entrySet()) {
                String name = LETTERS.getOrDefault(option.getKey(), option.getKey());
                if (valued.contains(option.getKey())) {
                    arguments.add(name + "=" + option.getValue());
                } else if (option.getValue().isEmpty()) {
                    arguments.add(name);
                } else {
                    throw new UsageException(name + " takes no value", List.of());
                }
            }
            return new Permitted(arguments, changes);
        }
    }

    private static Rule view(String command, int maxOperands, String options) {
        return new Rule(Role.VIEWER, false, words(command), maxOperands, words(options));
    }

    private static Rule inspect(String command, int maxOperands, String options) {
        return new Rule(Role.OPERATOR, false, words(command), maxOperands, words(options));
    }

    private static Rule change(String command, int maxOperands, String options) {
        return new Rule(Role.OPERATOR, true, words(command), maxOperands, words(options));
    }

    private static List<String> words(String text) {
        return ShellTokenizer.of(text);
    }

    /**
     * Checks the arguments of {@code aplomb}.
     *
     * @throws UsageException if the role may not run them
     */
    static Permitted check(Role role, List<String> line) throws UsageException {
        Optional<Rule> rule = of(role).filter(each -> each.matches(line)).reduce((_, last) -> last);
        String who = "the key of %s".formatted(role == Role.VIEWER ? "a viewer" : "an operator");
        if (rule.isEmpty()) {
            throw new UsageException(
                    who + " gives no shell, and runs only these commands of aplomb",
                    List.of(String.join(", ", commands(role))));
        }
        try {
            return rule.get().check(line);
        } catch (UsageException refused) {
            List<String> options =
                    rule.get().options().stream()
                            .filter(each -> !each.equals(ConsoleCommand.STDIO))
                            .map(each -> each.replace("=", ""))
                            .toList();
            throw new UsageException(
                    "%s cannot run '%s' with these arguments"
                            .formatted(who, String.join(" ", rule.get().command())),
                    List.of(
                            String.valueOf(refused.getMessage()),
                            "its options are: "
                                    + (options.isEmpty() ? "none" : String.join(" ", options))));
        }
    }

    /** Returns the names of a role's commands. */
    static List<String> commands(Role role) {
        return of(role).map(each -> String.join(" ", each.command())).distinct().toList();
    }

    private static Stream<Rule> of(Role role) {
        return RULES.stream().filter(each -> role.covers(each.role()));
    }
}

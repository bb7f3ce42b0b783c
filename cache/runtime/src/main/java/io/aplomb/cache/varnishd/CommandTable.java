package io.aplomb.cache.varnishd;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The management commands by name. Filled once, and only read afterwards. */
final class CommandTable {
    private static final Pattern FLAG = Pattern.compile("(?<=[\\[|])-[a-z](?=[]|])");

    /** The implementation of a command, which returns its output. */
    interface Handler {
        String run(Call call) throws CommandException;
    }

    private record Command(String usage, int min, int max, Handler handler) {
        List<String> flags() {
            return FLAG.matcher(usage).results().map(MatchResult::group).toList();
        }

        String name() {
            return usage.split(" ", 2)[0];
        }
    }

    private final Map<String, Command> commands = new TreeMap<>();

    CommandTable() {
        add("help [-j|-a|-d] [<command>]", 0, 1, this::help);
    }

    /**
     * Adds a command.
     *
     * @param usage its syntax, from which its name and its options are taken
     * @param min the least number of arguments, without options
     */
    void add(String usage, int min, int max, Handler handler) {
        Command command = new Command(usage, min, max, handler);
        commands.put(command.name(), command);
    }

    String run(List<String> line, long nowMs) throws CommandException {
        Command command = command(line.getFirst());
        List<String> flags = line.stream().skip(1).takeWhile(command.flags()::contains).toList();
        List<String> arguments = line.subList(1 + flags.size(), line.size());
        if (!arguments.isEmpty() && arguments.getFirst().equals("-j")) {
            throw new CommandException(CommandException.UNIMPLEMENTED, "JSON unimplemented");
        }
        if (arguments.size() < command.min()) {
            throw new CommandException(CommandException.TOO_FEW, "Too few parameters");
        }
        if (arguments.size() > command.max()) {
            throw new CommandException(CommandException.TOO_MANY, "Too many parameters");
        }
        return command.handler().run(new Call(line, Set.copyOf(flags), arguments, nowMs));
    }

    private Command command(String name) throws CommandException {
        Command command = commands.get(name);
        if (command == null) {
            throw new CommandException(
                    CommandException.UNKNOWN, "Unknown request.\nType 'help' for more info.");
        }
        return command;
    }

    private String help(Call call) throws CommandException {
        Collection<Command> shown =
                call.arguments().isEmpty() ? commands.values() : List.of(command(call.argument(0)));
        return call.wantsJson()
                ? call.json(2, shown.stream().map(CommandTable::describe).toList())
                : shown.stream()
                        .map(command -> command.usage() + "\n")
                        .collect(Collectors.joining());
    }

    private static Map<String, Object> describe(Command command) {
        return Call.object(
                "request",
                command.name(),
                "syntax",
                command.usage(),
                "minarg",
                command.min(),
                "maxarg",
                command.max() == Integer.MAX_VALUE ? -1 : command.max(),
                "json",
                command.flags().contains("-j"));
    }
}

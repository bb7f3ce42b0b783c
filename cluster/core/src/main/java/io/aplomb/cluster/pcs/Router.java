package io.aplomb.cluster.pcs;

import io.aplomb.base.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches to the subcommand that the next argument names.
 *
 * @param path the command path so far, such as {@code resource group}
 * @param commands the subcommands by name
 * @param defaultCommand the subcommand to run if there is no argument; null to show the usage text
 */
record Router(String path, Map<String, CommandSet> commands, @Nullable String defaultCommand)
        implements CommandSet {

    /** Creates a router without a default subcommand. */
    Router(String path, Map<String, CommandSet> commands) {
        this(path, commands, null);
    }

    @Override
    public PcsResult run(Invocation call) {
        String arg = call.args().isEmpty() ? defaultCommand : call.args().getFirst();
        if (arg == null) {
            return refused(call, InvalidCommand.usage(), path);
        }
        CommandSet command = commands.get(arg);
        if (command == null) {
            return refused(call, unknown(arg), path);
        }
        try {
            return command.run(call.args().isEmpty() ? call : call.from(1));
        } catch (InvalidCommand refusal) {
            return refused(call, refusal, path.isEmpty() ? arg : path + " " + arg);
        }
    }

    private InvalidCommand unknown(String arg) {
        String name = path.isEmpty() ? "" : path + " ";
        String suggestion =
                Suggestions.nearest(arg, commands.keySet())
                        .map(found -> ", did you mean '" + name + found + "'?")
                        .orElse("");
        return InvalidCommand.usageBecause("unknown command '" + name + arg + "'" + suggestion);
    }

    private static PcsResult refused(Invocation call, InvalidCommand refusal, String shown) {
        List<String> lines = new ArrayList<>(call.reports().lines());
        lines.addAll(refusal.lines());
        if (refusal.isUsage()) {
            lines.addAll(Usage.of(shown));
        }
        return new PcsResult.Refused(lines);
    }
}

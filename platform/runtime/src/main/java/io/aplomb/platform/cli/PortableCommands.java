package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.UsageException;
import io.aplomb.host.process.ThisComputer;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The commands that run on a computer without Linux, besides those that work through {@code ssh}.
 */
public final class PortableCommands {
    private static final Set<String> NAMES = Set.of("init", "completion");

    private PortableCommands() {}

    /**
     * Fails if a command line is to run on this computer, and needs Linux although this computer
     * has another system.
     *
     * @param known the names of all commands; an unknown one is left to the parser
     */
    public static void check(List<String> line, Supplier<Set<String>> known) throws UsageException {
        if (!ThisComputer.isLinux() && known.get().contains(line.getFirst())) {
            requirePortable(line);
        }
    }

    static void requirePortable(List<String> line) throws UsageException {
        String name = line.getFirst();
        if (NAMES.contains(name)
                || printsHelp(line)
                || (name.equals("plan") && line.contains(PlatformSpec.OFFLINE))) {
            return;
        }
        throw new UsageException(
                "on this computer, 'aplomb %s' needs Linux".formatted(name),
                Invocation.supports(line)
                        ? List.of(
                                "to run it on the machines, use the directory of platform.yaml, or add --file FILE")
                        : List.of());
    }

    private static boolean printsHelp(List<String> line) {
        String name = line.getFirst();
        return CommandTable.has(name)
                && (Arguments.asksForHelp(line)
                        || (line.size() == 1
                                && !name.equals("status")
                                && CommandTable.get(name).needsSubcommand()));
    }
}

package io.aplomb.app;

import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.UsageException;
import io.aplomb.cache.service.CacheCommand;
import io.aplomb.cluster.cli.command.ClusterUsage;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.cluster.pcs.Pcs;
import io.aplomb.cluster.pcs.PcsRequest;
import io.aplomb.cluster.pcs.PcsResult;
import io.aplomb.platform.cli.Invocation;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The parsers of the program, applied to a command line without running it. Of the commands that
 * imitate another program than pcs, only the name is checked.
 */
final class AdviceParser {
    static final Set<String> NAMES = Main.program(Map.of(), System.out, System.err).names();

    /** The refusals of pcs that do not depend on the cluster's configuration. */
    private static final Pattern PCS_SYNTAX_ERROR =
            Pattern.compile(
                    "unknown command|not recognized|not a unique prefix|not supported in this command|has no meaning");

    private static final Map<String, Command> TABLE = new ConcurrentHashMap<>();

    private AdviceParser() {}

    /**
     * Returns why the arguments of {@code aplomb} are refused.
     *
     * @param whole whether they must have all their operands
     */
    static Optional<String> problem(List<String> line, boolean whole) {
        if (line.getFirst().equals("-f")) {
            return ofPcs(line);
        }
        int index = CommandLineProgram.commandIndex(line.toArray(String[]::new));
        if (index < 0 || Set.of("help", "version").contains(line.get(index))) {
            return Optional.empty();
        }
        List<String> arguments = line.subList(index, line.size());
        if (!NAMES.contains(arguments.getFirst())) {
            return Optional.of("there is no command '%s'".formatted(arguments.getFirst()));
        }
        try {
            arguments =
                    Invocation.supports(arguments)
                            ? Invocation.of(arguments).localArguments()
                            : arguments;
            return ofCommand(
                    arguments.getFirst().equals("pcs")
                            ? arguments.subList(1, arguments.size())
                            : arguments,
                    whole);
        } catch (IOException | UsageException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    private static Optional<String> ofCommand(List<String> arguments, boolean whole)
            throws UsageException {
        if (arguments.isEmpty() || arguments.getFirst().startsWith("-")) {
            return ofPcs(arguments);
        }
        String name = arguments.getFirst();
        List<String> rest = arguments.subList(1, arguments.size());
        if (!CommandTable.has(name)) {
            boolean pcs = ClusterUsage.pcsSubcommands().contains(name) || !NAMES.contains(name);
            return pcs ? ofPcs(arguments) : Optional.empty();
        }
        Command syntax = TABLE.computeIfAbsent(name, Commands::syntax);
        if (name.equals("cache") && !CacheCommand.accepts(rest) && !rest.isEmpty()) {
            return rest.getFirst().startsWith("-")
                    ? Optional.empty()
                    : Optional.of("no such subcommand");
        }
        boolean statusOfPcs =
                name.equals("status") && !rest.contains("--json") && !rest.contains("--state");
        if (statusOfPcs || syntax.select(rest).is(Command.Trait.PCS)) {
            return ofPcs(arguments);
        }
        Arguments _ = whole ? syntax.parse(rest) : syntax.parseBeginning(rest);
        return Optional.empty();
    }

    private static Optional<String> ofPcs(List<String> line) {
        List<String> arguments = new ArrayList<>(line);
        for (String option : List.of("-f", "--state")) {
            int index = arguments.indexOf(option);
            if (index >= 0) {
                arguments.subList(index, Math.min(index + 2, arguments.size())).clear();
            }
        }
        if ((arguments.size() > 1 && arguments.getFirst().equals("ticket"))
                || arguments.equals(List.of("alert", "test"))) {
            // The daemon has these subcommands, and the interpreter only their usage.
            return pcs(List.of(arguments.getFirst(), "--help")) instanceof PcsResult.Printed help
                            && help.output()
                                    .matches(
                                            "(?s).*\n +\\[?"
                                                    + Pattern.quote(arguments.get(1))
                                                    + "\\b.*")
                    ? Optional.empty()
                    : Optional.of("no such subcommand");
        }
        return pcs(arguments) instanceof PcsResult.Refused refused
                ? refused.errors().stream().filter(PCS_SYNTAX_ERROR.asPredicate()).findFirst()
                : Optional.empty();
    }

    private static PcsResult pcs(List<String> arguments) {
        List<Element> sections =
                List.of(
                        Element.of("crm_config"),
                        Element.of("nodes"),
                        Element.of("resources"),
                        Element.of("constraints"));
        Element cib =
                Element.of("cib")
                        .withChildren(
                                List.of(
                                        Element.of("configuration").withChildren(sections),
                                        Element.of("status")));
        return Pcs.run(
                new PcsRequest(
                        cib,
                        arguments,
                        /* live= */ true,
                        OffsetDateTime.parse("2026-01-01T00:00:00Z"),
                        AgentCatalog.none()));
    }
}

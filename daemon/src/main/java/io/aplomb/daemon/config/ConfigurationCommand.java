package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.DocumentName;
import io.aplomb.console.backend.Platform.Version;
import io.aplomb.host.text.TextDifference;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The {@code aplomb configuration} command, which shows and changes the configuration files of all
 * machines.
 */
public final class ConfigurationCommand {

    /** The command name. */
    public static final String NAME = "configuration";

    private static final int OK = 0;
    private static final int FAILED = 1;

    private final ConfigDocuments documents;
    private final String user;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param user the calling user, for the history
     */
    public ConfigurationCommand(
            ConfigDocuments documents,
            String user,
            InputStream in,
            PrintStream out,
            PrintStream err) {
        this.documents = documents;
        this.user = user;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    /** Returns the command-line syntax. */
    public static CommandSpec spec() {
        return ConfigurationSpec.all();
    }

    /** Runs a subcommand. Returns 1 if it is refused or fails. */
    public int run(ParseResult arguments) {
        if (!arguments.hasSubcommand()) {
            throw new ParameterException(
                    arguments.commandSpec().commandLine(), "Name a command, one of those below.");
        }
        ParseResult command = arguments.subcommand();
        try {
            return execute(command, new ArrayList<>(command.matchedPositionalValue(0, List.of())));
        } catch (IOException refused) {
            err.println("aplomb configuration: " + refused.getMessage());
            return FAILED;
        } finally {
            out.flush();
        }
    }

    private int execute(ParseResult command, List<String> arguments) throws IOException {
        List<String> machines = command.matchedOptionValue(ConfigurationSpec.ON, List.of());
        String why = command.matchedOptionValue(ConfigurationSpec.WHY, "");
        return switch (command.commandSpec().name()) {
            case ConfigurationSpec.LIST -> list();
            case ConfigurationSpec.SHOW -> {
                Optional<Integer> version = version(arguments);
                out.print(documents.text(singleTarget(machines, arguments, ""), version));
                yield OK;
            }
            case ConfigurationSpec.HISTORY -> {
                out.print(
                        DocumentTable.versions(
                                documents.versions(singleTarget(machines, arguments, ""))));
                yield OK;
            }
            case ConfigurationSpec.DIFF -> diff(machines, arguments);
            case ConfigurationSpec.CHECK -> check(machines, arguments);
            case ConfigurationSpec.APPLY -> {
                String file = arguments.removeFirst();
                int baseVersion =
                        command.matchedOptionValue(
                                ConfigurationSpec.SEEN, ConfigChange.ANY_VERSION);
                List<DocumentName> targets = resolveTargets(machines, arguments, file);
                yield report(documents.apply(targets, baseVersion, read(file), user, why));
            }
            case ConfigurationSpec.ROLL_BACK -> rollBack(machines, arguments, why);
            default -> throw new IllegalStateException("unhandled subcommand");
        };
    }

    private int list() throws IOException {
        List<Document> all = documents.documents();
        if (all.isEmpty()) {
            err.println("No running process of this user has a configuration file.");
        } else {
            out.print(DocumentTable.documents(all));
        }
        return OK;
    }

    private int diff(List<String> machines, List<String> arguments) throws IOException {
        Optional<Integer> last = version(arguments);
        Optional<Integer> first = version(arguments);
        DocumentName document = singleTarget(machines, arguments, "");
        List<Version> versions = documents.versions(document);
        int current = versions.getFirst().number();
        int after = first.isPresent() ? last.orElse(current) : current;
        int before = first.or(() -> last).orElse(current - 1);
        if (before == 0) {
            out.println("There is only one version.");
            return OK;
        }
        out.print(
                TextDifference.of(
                        documents.text(document, Optional.of(before)),
                        documents.text(document, Optional.of(after)),
                        DocumentTable.title(document, before, versions),
                        DocumentTable.title(document, after, versions)));
        return OK;
    }

    private int check(List<String> machines, List<String> arguments) throws IOException {
        String file = arguments.removeFirst();
        String text = read(file);
        int code = OK;
        for (DocumentName document : resolveTargets(machines, arguments, file)) {
            ActionOutcome outcome = documents.check(document, text);
            out.println(document.machine() + (outcome.done() ? " would take it." : " refuses it:"));
            if (!outcome.text().isEmpty()) {
                out.println(outcome.text());
            }
            if (!outcome.done()) {
                code = FAILED;
            } else {
                String title = document.name() + " in force on " + document.machine();
                out.print(
                        TextDifference.of(
                                documents.text(document, Optional.empty()), text, title, file));
            }
        }
        return code;
    }

    private int rollBack(List<String> machines, List<String> arguments, String why)
            throws IOException {
        int version =
                version(arguments)
                        .orElseThrow(() -> new IOException("name a version: see history"));
        List<DocumentName> targets = resolveTargets(machines, arguments, "");
        String text = documents.text(targets.getFirst(), Optional.of(version));
        String reason = "back to version " + version + (why.isEmpty() ? "" : ": " + why);
        return report(documents.apply(targets, ConfigChange.ANY_VERSION, text, user, reason));
    }

    private int report(ActionOutcome outcome) {
        (outcome.done() ? out : err).println(outcome.text());
        return outcome.done() ? OK : FAILED;
    }

    /** Removes and returns the last argument if it is a number. */
    private static Optional<Integer> version(List<String> arguments) {
        if (arguments.isEmpty() || !arguments.getLast().matches("[0-9]{1,9}")) {
            return Optional.empty();
        }
        return Optional.of(Integer.valueOf(arguments.removeLast()));
    }

    private DocumentName singleTarget(List<String> machines, List<String> arguments, String file)
            throws IOException {
        List<DocumentName> targets = resolveTargets(machines, arguments, file);
        if (targets.size() > 1) {
            throw new IOException("one machine at a time");
        }
        return targets.getFirst();
    }

    /**
     * Resolves the target document on each machine.
     *
     * @param arguments the document name, if the user gave one
     * @param file the file to apply, whose name is the default document name
     */
    private List<DocumentName> resolveTargets(
            List<String> machines, List<String> arguments, String file) throws IOException {
        if (arguments.size() > 1) {
            throw new IOException("'%s' is not a version".formatted(arguments.getLast()));
        }
        List<Optional<String>> requested = new ArrayList<>();
        machines.forEach(machine -> requested.add(Optional.of(machine)));
        if (requested.isEmpty()) {
            requested.add(Optional.empty());
        }
        List<DocumentName> targets = new ArrayList<>();
        for (Optional<String> machine : requested) {
            targets.add(resolveTarget(documents.documents(machine), arguments, file));
        }
        return targets;
    }

    private static DocumentName resolveTarget(
            List<Document> available, List<String> arguments, String file) throws IOException {
        List<DocumentName> all = available.stream().map(Document::name).toList();
        String wanted =
                arguments.isEmpty()
                        ? String.valueOf(Path.of(file).getFileName())
                        : arguments.getFirst();
        for (DocumentName each : all) {
            if (each.name().equals(wanted)) {
                return each;
            }
        }
        if (all.isEmpty()) {
            throw new IOException("no process runs there that has a configuration");
        }
        if (arguments.isEmpty() && all.size() == 1) {
            return all.getFirst();
        }
        String names = String.join(", ", all.stream().map(DocumentName::name).toList());
        throw new IOException(
                arguments.isEmpty()
                        ? "name one of " + names
                        : "%s has no '%s'; there are: %s"
                                .formatted(all.getFirst().machine(), wanted, names));
    }

    private String read(String file) throws IOException {
        try {
            return DocumentEncoding.decode(
                    file.equals("-") ? in.readAllBytes() : Files.readAllBytes(Path.of(file)));
        } catch (NoSuchFileException absent) {
            throw new IOException(file + ": there is no such file", absent);
        }
    }
}

package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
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

/** The {@code aplomb configuration} command, which shows and changes the configuration files of all machines. */
public final class ConfigurationCommand {

    /** The command name. */
    public static final String NAME = "configuration";

    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Documents documents;
    private final String person;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;

    /** @param person the calling user, for the history */
    public ConfigurationCommand(
            Documents documents, String person, InputStream in, PrintStream out, PrintStream err) {
        this.documents = documents;
        this.person = person;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    /** Returns the command-line syntax. */
    public static CommandSpec spec() {
        return ConfigurationSpec.all();
    }

    /** Runs a subcommand. Returns 1 if it is refused or fails. */
    public int run(ParseResult words) {
        if (!words.hasSubcommand()) {
            throw new ParameterException(
                    words.commandSpec().commandLine(), "Name a command, one of those below.");
        }
        ParseResult command = words.subcommand();
        try {
            return carryOut(command, new ArrayList<>(command.matchedPositionalValue(0, List.of())));
        } catch (IOException refused) {
            err.println("aplomb configuration: " + refused.getMessage());
            return FAILED;
        } finally {
            out.flush();
        }
    }

    private int carryOut(ParseResult command, List<String> words) throws IOException {
        List<String> machines = command.matchedOptionValue(ConfigurationSpec.ON, List.of());
        String why = command.matchedOptionValue(ConfigurationSpec.WHY, "");
        return switch (command.commandSpec().name()) {
            case ConfigurationSpec.LIST -> list();
            case ConfigurationSpec.SHOW -> {
                Optional<Integer> version = version(words);
                out.print(documents.text(one(machines, words, ""), version));
                yield OK;
            }
            case ConfigurationSpec.HISTORY -> {
                out.print(DocumentTable.versions(documents.versions(one(machines, words, ""))));
                yield OK;
            }
            case ConfigurationSpec.DIFF -> diff(machines, words);
            case ConfigurationSpec.CHECK -> check(machines, words);
            case ConfigurationSpec.APPLY -> {
                String file = words.removeFirst();
                int seen = command.matchedOptionValue(ConfigurationSpec.SEEN, Change.WHATEVER);
                List<DocumentName> places = places(machines, words, file);
                yield tell(documents.apply(places, seen, read(file), person, why));
            }
            case ConfigurationSpec.ROLL_BACK -> rollBack(machines, words, why);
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

    private int diff(List<String> machines, List<String> words) throws IOException {
        Optional<Integer> last = version(words);
        Optional<Integer> first = version(words);
        DocumentName document = one(machines, words, "");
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

    private int check(List<String> machines, List<String> words) throws IOException {
        String file = words.removeFirst();
        String text = read(file);
        int code = OK;
        for (DocumentName document : places(machines, words, file)) {
            Outcome outcome = documents.check(document, text);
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

    private int rollBack(List<String> machines, List<String> words, String why) throws IOException {
        int version =
                version(words).orElseThrow(() -> new IOException("name a version: see history"));
        List<DocumentName> places = places(machines, words, "");
        String text = documents.text(places.getFirst(), Optional.of(version));
        String reason = "back to version " + version + (why.isEmpty() ? "" : ": " + why);
        return tell(documents.apply(places, Change.WHATEVER, text, person, reason));
    }

    private int tell(Outcome outcome) {
        (outcome.done() ? out : err).println(outcome.text());
        return outcome.done() ? OK : FAILED;
    }

    /** Removes and returns the last argument if it is a number. */
    private static Optional<Integer> version(List<String> words) {
        if (words.isEmpty() || !words.getLast().matches("[0-9]{1,9}")) {
            return Optional.empty();
        }
        return Optional.of(Integer.valueOf(words.removeLast()));
    }

    private DocumentName one(List<String> machines, List<String> words, String file)
            throws IOException {
        List<DocumentName> places = places(machines, words, file);
        if (places.size() > 1) {
            throw new IOException("one machine at a time");
        }
        return places.getFirst();
    }

    /** Resolves the target document on each machine. @param words the document name, if the user gave one @param file the file to apply, whose name is the default document name */
    private List<DocumentName> places(List<String> machines, List<String> words, String file)
            throws IOException {
        if (words.size() > 1) {
            throw new IOException("'%s' is not a version".formatted(words.getLast()));
        }
        List<Optional<String>> asked = new ArrayList<>();
        machines.forEach(machine -> asked.add(Optional.of(machine)));
        if (asked.isEmpty()) {
            asked.add(Optional.empty());
        }
        List<DocumentName> places = new ArrayList<>();
        for (Optional<String> machine : asked) {
            places.add(place(documents.documents(machine), words, file));
        }
        return places;
    }

    private static DocumentName place(List<Document> there, List<String> words, String file)
            throws IOException {
        List<DocumentName> all = there.stream().map(Document::name).toList();
        String wanted =
                words.isEmpty() ? String.valueOf(Path.of(file).getFileName()) : words.getFirst();
        for (DocumentName each : all) {
            if (each.name().equals(wanted)) {
                return each;
            }
        }
        if (all.isEmpty()) {
            throw new IOException("no process runs there that has a configuration");
        }
        if (words.isEmpty() && all.size() == 1) {
            return all.getFirst();
        }
        String names = String.join(", ", all.stream().map(DocumentName::name).toList());
        throw new IOException(
                words.isEmpty()
                        ? "name one of " + names
                        : "%s has no '%s'; there are: %s"
                                .formatted(all.getFirst().machine(), wanted, names));
    }

    private String read(String file) throws IOException {
        try {
            return Texts.text(
                    file.equals("-") ? in.readAllBytes() : Files.readAllBytes(Path.of(file)));
        } catch (NoSuchFileException absent) {
            throw new IOException(file + ": there is no such file", absent);
        }
    }
}

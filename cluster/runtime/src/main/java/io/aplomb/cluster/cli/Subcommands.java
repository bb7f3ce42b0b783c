package io.aplomb.cluster.cli;

import io.aplomb.base.RefusedException;
import io.aplomb.base.Setting;
import io.aplomb.base.Suggestions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table of the subcommands of a program such as {@code aplomb mirror}. Both the parser and the
 * usage message are derived from the synopses. Immutable once it is filled.
 *
 * <p>A synopsis has the name, the operands and then the options, as in {@code kept NAME [TEXT...]
 * [--all] [--limit N]}. An operand in brackets is optional, and one that ends in dots may be
 * repeated. {@code [OPTION...]} stands for one option per setting. The subcommand itself checks
 * that required options are present. A line break continues the synopsis in the usage message.
 *
 * @param <C> the context that the subcommands receive
 */
public final class Subcommands<C extends CommandCall> {

    /** The option that every subcommand takes. */
    public static final String JSON = "--json";

    private static final String SETTINGS = "[OPTION...]";
    private static final Pattern OPTION = Pattern.compile("(--[a-z-]+)( [A-Za-z])?");
    private static final int FIRST_COLUMN_WIDTH = 29;

    private final String program;
    private final List<Form<C>> forms = new ArrayList<>();
    private final List<String> settingOptions = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();

    /**
     * The work of one subcommand. The message of a refusal or an I/O error is shown to the user.
     */
    public interface Body<C> {
        /** Returns the exit code. */
        int run(C call) throws CommandFailure, RefusedException, IOException, InterruptedException;
    }

    /** The source of the context for one run. */
    public interface Context<C> {
        /** Returns the context for arguments that match the synopsis. */
        C create(Arguments arguments) throws CommandFailure, IOException, InterruptedException;
    }

    private record Form<C>(String synopsis, Body<C> body) {
        String name() {
            return synopsis.split(" ", 2)[0];
        }

        boolean takesOperands(int count) {
            List<String> operands =
                    Arrays.stream(synopsis.split(" "))
                            .skip(1)
                            .takeWhile(word -> !word.contains("--") && !word.equals(SETTINGS))
                            .toList();
            long required = operands.stream().filter(word -> !word.startsWith("[")).count();
            boolean repeats = operands.stream().anyMatch(word -> word.matches(".*\\.\\.\\.]?"));
            return count >= required && (count <= operands.size() || repeats);
        }
    }

    /** Creates an empty table for a program. */
    public Subcommands(String program) {
        this.program = program;
    }

    /** Adds a subcommand. The description may be empty. */
    public Subcommands<C> add(String synopsis, String description, Body<C> body) {
        forms.add(new Form<>(synopsis.replace('\n', ' '), body));
        return row(synopsis.replace("\n", "\n" + " ".repeat(14)), description);
    }

    /**
     * Adds another form of the last subcommand, which then accepts the options of all its forms.
     */
    public Subcommands<C> or(String synopsis, String description) {
        return add(synopsis, description, forms.getLast().body());
    }

    /**
     * Adds the settings under a heading.
     *
     * @param label returns the text that stands for a setting in the usage message
     */
    public <S extends Setting> Subcommands<C> settings(
            String heading, S[] settings, Function<S, String> label) {
        text.append(heading).append('\n');
        for (S each : settings) {
            settingOptions.add("--" + each.label());
            String usual = each.defaultValue().isEmpty() ? "" : " (" + each.defaultValue() + ")";
            row(label.apply(each), each.description() + usual);
        }
        return this;
    }

    private Subcommands<C> row(String term, String description) {
        text.append("  ").append(term);
        if (!description.isEmpty()) {
            text.append(
                            term.length() > FIRST_COLUMN_WIDTH
                                    ? "\n" + " ".repeat(FIRST_COLUMN_WIDTH + 3)
                                    : " ".repeat(FIRST_COLUMN_WIDTH + 1 - term.length()))
                    .append(description);
        }
        text.append('\n');
        return this;
    }

    /** Returns whether the arguments of a program ask for its usage message. */
    public static boolean asksForUsage(List<String> arguments) {
        return arguments.isEmpty() || arguments.contains("--help");
    }

    /** Returns the usage message, which ends with a line break. */
    public String usage() {
        return "Usage: aplomb %s COMMAND ... [%s]\n%s".formatted(program, JSON, text);
    }

    /** Returns the usage message without its first line. */
    public String rows() {
        return text.toString();
    }

    /** Returns whether there is a subcommand of a name. */
    public boolean has(String name) {
        return forms.stream().anyMatch(each -> each.name().equals(name));
    }

    /**
     * Prints the usage, or runs the subcommand that the first argument names. Returns the exit
     * code.
     */
    public int run(ToolCall call, Context<C> context) throws CommandFailure, InterruptedException {
        List<String> line = call.arguments();
        if (asksForUsage(line)) {
            call.print(usage());
            return 0;
        }
        String name = line.getFirst();
        List<Form<C>> named = forms.stream().filter(each -> each.name().equals(name)).toList();
        if (named.isEmpty()) {
            Set<String> names = new TreeSet<>(forms.stream().map(Form::name).toList());
            throw CommandFailure.because(
                    "there is no command '%s %s'".formatted(program, name),
                    "  " + Suggestions.advice(name, names));
        }
        try {
            return named.getFirst()
                    .body()
                    .run(context.create(parse(named, line.subList(1, line.size()))));
        } catch (RefusedException | IOException failed) {
            throw CommandFailure.because(String.valueOf(failed.getMessage()));
        }
    }

    private Arguments parse(List<Form<C>> named, List<String> line) throws CommandFailure {
        Set<String> flags = new HashSet<>(Set.of(JSON));
        Set<String> valued = new HashSet<>();
        List<String> expected = new ArrayList<>();
        for (Form<C> form : named) {
            Matcher option = OPTION.matcher(form.synopsis());
            while (option.find()) {
                (option.group(2) == null ? flags : valued).add(option.group(1));
            }
            if (form.synopsis().contains(SETTINGS)) {
                valued.addAll(settingOptions);
            }
            expected.add(
                    "%s: aplomb %s %s"
                            .formatted(
                                    expected.isEmpty() ? "expected" : "  or",
                                    program,
                                    form.synopsis()));
        }
        Arguments arguments = Arguments.of(line, flags, valued);
        if (named.stream().noneMatch(form -> form.takesOperands(arguments.operands().size()))) {
            throw CommandFailure.because(expected.toArray(String[]::new));
        }
        return arguments;
    }
}

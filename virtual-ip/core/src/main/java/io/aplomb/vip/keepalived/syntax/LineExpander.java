package io.aplomb.vip.keepalived.syntax;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.vip.keepalived.LoadOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Preprocessor that evaluates conditions, records definitions, substitutes parameters and expands
 * sequences. Handles one configuration. Not thread-safe.
 */
final class LineExpander {

    /** Nesting limit that stops recursive definitions. */
    private static final int MAX_DEPTH = 64;

    /** Maximum number of parameter substitutions in one line. */
    private static final int MAX_REPLACEMENTS = 1_000;

    /** Limit on the lines that nested sequences generate. keepalived's largest example has 10^6. */
    private static final int MAX_LINES = 2_000_000;

    /**
     * Limit on the total expanded text, because multi-line definitions that use each other can grow
     * exponentially.
     */
    private static final long MAX_CHARACTERS = 5_000_000;

    private final Parameters parameters;
    private final String configId;
    private final Diagnostics diagnostics;
    private final Consumer<SourceText> sink;
    private String directory = "";
    private int lines;
    private long characters;
    private boolean exhausted;

    LineExpander(LoadOptions options, Diagnostics diagnostics, Consumer<SourceText> sink) {
        this.parameters = new Parameters(options.configId(), options.randomSeed());
        this.configId = options.configId();
        this.diagnostics = diagnostics;
        this.sink = sink;
    }

    /** Sets the directory of the following lines; empty for the working directory. */
    void enterDirectory(String path) {
        directory = path;
    }

    String directory() {
        return directory;
    }

    /** Records a multi-line definition whose first line starts with {@code $NAME=}. */
    void define(List<SourceText> definition) {
        SourceText first = applicable(definition.getFirst());
        if (first == null) {
            return;
        }
        int equals = definitionEnd(first.text());
        List<SourceText> value = new ArrayList<>(definition);
        value.set(0, first.from(equals + 1).strip());
        if (value.getFirst().isEmpty()) {
            value.removeFirst();
        }
        parameters.define(first.text().substring(1, equals), value);
    }

    /** Expands a line from which comments and surrounding whitespace have been removed. */
    void expand(SourceText line) {
        expand(line, 0);
    }

    private void expand(SourceText written, int depth) {
        if (depth > MAX_DEPTH) {
            report(written, "the definition is recursive");
            return;
        }
        SourceText line = written;
        for (int i = 0; i < MAX_REPLACEMENTS; i++) {
            line = line.strip();
            if (line.isEmpty() || isExhausted(line)) {
                return;
            }
            if (line.charAt(0) == '@') {
                SourceText rest = applicable(line);
                if (rest == null) {
                    return;
                }
                line = rest;
                continue;
            }
            int equals = definitionEnd(line.text());
            if (equals > 0) {
                String name = line.text().substring(1, equals);
                parameters.define(name, List.of(line.from(equals + 1).strip()));
                return;
            }
            if (Repetition.startsWithRepetition(line.text())) {
                repeat(line, depth);
                return;
            }
            Parameters.Use use = parameters.firstUse(line, directory);
            if (use == null) {
                emit(line);
                return;
            }
            if (use.value().size() > 1) {
                substituteLines(line, use, depth);
                return;
            }
            String value = use.value().isEmpty() ? "" : use.value().getFirst().text();
            line = line.replace(use.from(), use.to(), value);
        }
        report(written, "the definition is recursive");
    }

    private boolean isExhausted(SourceText line) {
        characters += line.length();
        if (characters > MAX_CHARACTERS && !exhausted) {
            exhausted = true;
            report(line, "expanding the definitions produces too much text");
        }
        return exhausted;
    }

    /** Substitutes a multi-line definition into a line. */
    private void substituteLines(SourceText line, Parameters.Use use, int depth) {
        List<SourceText> body = use.value();
        String before = line.text().substring(0, use.from());
        String after = line.text().substring(use.to());
        for (int i = 0; i < body.size() && !exhausted; i++) {
            SourceText part = body.get(i);
            part = i == 0 ? part.precededBy(before) : part;
            part = i == body.size() - 1 ? part.followedBy(after) : part;
            expand(part, depth + 1);
        }
    }

    private void repeat(SourceText line, int depth) {
        Repetition repetition;
        SourceText written = withHeadReplaced(line);
        try {
            repetition = Repetition.parse(written.text());
        } catch (Repetition.Malformed malformed) {
            report(line, malformed.problem());
            return;
        }
        List<String> names = repetition.names();
        List<@Nullable List<SourceText>> saved = new ArrayList<>();
        names.forEach(name -> saved.add(parameters.valueOf(name)));
        SourceText rest = written.from(repetition.end());
        for (List<String> iteration : repetition.iterations()) {
            for (int i = 0; i < names.size(); i++) {
                SourceText value = written.replace(0, written.length(), iteration.get(i));
                parameters.define(names.get(i), List.of(value));
            }
            if (lines > MAX_LINES || exhausted) {
                return;
            }
            expand(rest, depth + 1);
        }
        for (int i = 0; i < names.size(); i++) {
            parameters.restore(names.get(i), saved.get(i));
        }
    }

    /** Substitutes only the parameters inside a repetition's parentheses. */
    private SourceText withHeadReplaced(SourceText line) {
        SourceText head = line;
        for (int i = 0; i < MAX_REPLACEMENTS; i++) {
            Parameters.Use use = parameters.firstUse(head, directory);
            int close = head.text().indexOf(')');
            if (use == null || use.from() > close || use.value().size() != 1) {
                return head;
            }
            head = head.replace(use.from(), use.to(), use.value().getFirst().text());
        }
        return head;
    }

    /**
     * Returns the line without its conditions, or null if one of them is false. {@code @id} selects
     * that ID and {@code @^id} all others.
     */
    private @Nullable SourceText applicable(SourceText line) {
        SourceText rest = line;
        while (!rest.isEmpty() && rest.charAt(0) == '@') {
            boolean negated = rest.length() > 1 && rest.charAt(1) == '^';
            int start = negated ? 2 : 1;
            int end = start;
            while (end < rest.length() && !SourceText.isBlank(rest.charAt(end))) {
                end++;
            }
            if (end == start) {
                diagnostics.warning(
                        rest.position(0),
                        start,
                        "a condition without an id is never true: the line is ignored",
                        "write the id right after the @");
                return null;
            }
            if (rest.text().substring(start, end).equals(configId) == negated) {
                return null;
            }
            rest = rest.from(end).strip();
        }
        return rest;
    }

    private void emit(SourceText line) {
        if (++lines > MAX_LINES) {
            if (lines == MAX_LINES + 1) {
                report(line, "more than " + MAX_LINES + " lines after expanding definitions");
            }
            return;
        }
        if (line.text().startsWith("random_seed")) {
            seed(line.from("random_seed".length()).strip().text());
        }
        sink.accept(line);
    }

    /** Applies {@code random_seed}, which affects expansion. The compiler validates its value. */
    private void seed(String text) {
        if (!text.isEmpty() && text.length() <= 10 && text.chars().allMatch(Character::isDigit)) {
            parameters.seed(Long.parseLong(text));
        }
    }

    private void report(SourceText line, String problem) {
        ConfigToken word = line.asWord();
        diagnostics.error(word.position(), word.width(), problem);
    }

    /**
     * Returns the index of the equals sign in {@code $NAME=...}, or -1 if the text is not a
     * definition.
     */
    private static int definitionEnd(String text) {
        if (!text.startsWith("$")) {
            return -1;
        }
        int end = Parameters.endOfName(text, 1);
        return end > 1 && end < text.length() && text.charAt(end) == '=' ? end : -1;
    }

    /** Returns whether the line starts a definition, ignoring leading conditions. */
    static boolean beginsDefinition(SourceText line) {
        String text = line.text();
        while (text.startsWith("@")) {
            int blank = 0;
            while (blank < text.length() && !SourceText.isBlank(text.charAt(blank))) {
                blank++;
            }
            text = text.substring(blank).strip();
        }
        return definitionEnd(text) > 0;
    }
}

package io.aplomb.base;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collector for the diagnostics of one parse, in the order reported. Attaches the source line to
 * each diagnostic. Not thread-safe.
 *
 * <p>After {@value #MAX_DIAGNOSTICS} diagnostics, further ones are only counted, so that malicious
 * input cannot exhaust memory.
 */
public final class Diagnostics {

    public static final int MAX_DIAGNOSTICS = 1000;

    private record DuplicateKey(Severity severity, SourcePosition position, String message) {}

    private final List<Diagnostic> retained = new ArrayList<>();
    private final Map<String, List<String>> linesByFile = new HashMap<>();
    private final Set<DuplicateKey> seen = new HashSet<>();
    private final Map<Severity, Integer> counts = new EnumMap<>(Severity.class);

    /** Registers the lines of a file, without line terminators, for use in excerpts. */
    public void source(String file, List<String> lines) {
        linesByFile.put(file, lines);
    }

    public void error(SourcePosition position, int width, String message) {
        add(attachExcerpt(Diagnostic.error(position, message), width));
    }

    public void error(SourcePosition position, int width, String message, String suggestion) {
        add(attachExcerpt(Diagnostic.error(position, message).withSuggestion(suggestion), width));
    }

    public void warning(SourcePosition position, int width, String message) {
        add(attachExcerpt(Diagnostic.warning(position, message), width));
    }

    public void warning(SourcePosition position, int width, String message, String suggestion) {
        add(attachExcerpt(Diagnostic.warning(position, message).withSuggestion(suggestion), width));
    }

    public void advice(SourcePosition position, int width, String message, String suggestion) {
        add(attachExcerpt(new Diagnostic(Severity.ADVICE, position, message, suggestion), width));
    }

    public void notice(SourcePosition position, int width, String message) {
        add(attachExcerpt(Diagnostic.notice(position, message), width));
    }

    /**
     * Adds a diagnostic, attaching an excerpt if it has none and its file is registered. Drops
     * duplicates, because several parsers may inspect the same tokens.
     */
    public void add(Diagnostic diagnostic) {
        DuplicateKey key =
                new DuplicateKey(
                        diagnostic.severity(), diagnostic.position(), diagnostic.message());
        if (seen.size() < MAX_DIAGNOSTICS && !seen.add(key)) {
            return;
        }
        counts.merge(diagnostic.severity(), 1, Integer::sum);
        if (retained.size() < MAX_DIAGNOSTICS) {
            retained.add(
                    diagnostic.sourceLine() == null
                            ? attachExcerpt(diagnostic, diagnostic.width())
                            : diagnostic);
        }
    }

    public void addAll(Collection<Diagnostic> diagnostics) {
        diagnostics.forEach(this::add);
    }

    /** Returns the diagnostics in the order reported, at most {@link #MAX_DIAGNOSTICS}. */
    public List<Diagnostic> all() {
        return List.copyOf(retained);
    }

    /** Returns the number of diagnostics of the severity, including those not retained. */
    public int count(Severity severity) {
        return counts.getOrDefault(severity, 0);
    }

    public boolean hasErrors() {
        return count(Severity.ERROR) > 0;
    }

    public boolean isEmpty() {
        return counts.isEmpty();
    }

    /** Formats all diagnostics, each followed by a newline. */
    public String render() {
        String text = retained.stream().map(d -> d.render() + "\n").collect(Collectors.joining());
        int total = counts.values().stream().mapToInt(Integer::intValue).sum();
        return total > retained.size()
                ? text + "... and " + (total - retained.size()) + " more\n"
                : text;
    }

    private Diagnostic attachExcerpt(Diagnostic diagnostic, int width) {
        SourcePosition position = diagnostic.position();
        List<String> lines = linesByFile.getOrDefault(position.file(), List.of());
        if (position.line() < 1 || position.line() > lines.size()) {
            return diagnostic;
        }
        return diagnostic.withExcerpt(lines.get(position.line() - 1), width);
    }
}

package io.aplomb.testkit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The keywords of one section of a compatibility page, by status. Keywords with the same status and
 * note share an entry. Not thread-safe.
 *
 * @param <S> the statuses, in the order in which they are listed
 */
public final class KeywordList<S extends Enum<S>> {
    private final Map<S, Map<String, List<String>>> byStatusAndNote = new TreeMap<>();

    /** Adds a keyword. The qualifier, such as a version, and the note can be empty. */
    public void add(S status, String name, String qualifier, String note) {
        byStatusAndNote
                .computeIfAbsent(status, _ -> new LinkedHashMap<>())
                .computeIfAbsent(note, _ -> new ArrayList<>())
                .add("`" + name + "`" + (qualifier.isEmpty() ? "" : " (" + qualifier + ")"));
    }

    /** Returns Markdown, in which each status has a title with the given format. */
    public String render(String titleFormat) {
        StringBuilder text = new StringBuilder();
        for (var status : byStatusAndNote.entrySet()) {
            String name = status.getKey().name();
            String title = name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT);
            text.append('\n').append(titleFormat.formatted(title)).append("\n\n");
            for (var entry : status.getValue().entrySet()) {
                String note = entry.getKey();
                text.append("- ").append(String.join(", ", entry.getValue()));
                text.append(note.isEmpty() ? "" : ": " + note).append('\n');
            }
        }
        return text.toString();
    }
}

package io.aplomb.daemon.config;

import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.DocumentName;
import io.aplomb.console.backend.Platform.Version;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats documents and versions as text tables. */
final class DocumentTable {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
                    .withZone(ZoneId.systemDefault());

    /** The author shown for changes made outside Aplomb. */
    private static final String NO_AUTHOR = "-";

    private DocumentTable() {}

    static String documents(List<Document> documents) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("MACHINE", "NAME", "VERSION", "SINCE", "BY", "WHY"));
        for (Document document : documents) {
            List<String> row =
                    new ArrayList<>(List.of(document.name().machine(), document.name().name()));
            row.addAll(row(document.current()));
            rows.add(row);
        }
        return text(rows);
    }

    static String versions(List<Version> versions) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("VERSION", "SINCE", "BY", "WHY"));
        versions.forEach(version -> rows.add(row(version)));
        return text(rows);
    }

    private static List<String> row(Version version) {
        return List.of(
                String.valueOf(version.number()),
                TIME.format(Instant.ofEpochMilli(version.atMs())),
                version.author().isEmpty() ? NO_AUTHOR : version.author(),
                version.why());
    }

    /** Returns the header line of a diff. */
    static String title(DocumentName document, int number, List<Version> versions) {
        String name = document.name() + " version " + number;
        return versions.stream()
                .filter(version -> version.number() == number)
                .map(version -> name + "\t" + TIME.format(Instant.ofEpochMilli(version.atMs())))
                .findFirst()
                .orElse(name);
    }

    private static String text(List<List<String>> rows) {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 2);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}

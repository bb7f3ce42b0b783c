package io.aplomb.daemon.config;

import io.aplomb.base.TextTable;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.Version;
import io.aplomb.daemon.config.MachineDocuments.FileStatus;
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

    static String documents(List<FileStatus> files) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("MACHINE", "NAME", "VERSION", "STATE"));
        for (FileStatus file : files) {
            Document document = file.document();
            int version = document.current().number();
            rows.add(
                    List.of(
                            document.name().machine(),
                            document.name().name(),
                            version == 0 ? "-" : String.valueOf(version),
                            file.state().lines().findFirst().orElse("up to date")));
        }
        return TextTable.of(rows);
    }

    static String versions(List<Version> versions) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("VERSION", "SINCE", "BY", "WHY"));
        versions.forEach(version -> rows.add(row(version)));
        return TextTable.of(rows);
    }

    private static List<String> row(Version version) {
        return List.of(
                String.valueOf(version.number()),
                TIME.format(Instant.ofEpochMilli(version.atMs())),
                version.author().isEmpty() ? NO_AUTHOR : version.author(),
                version.why());
    }

    /** Returns the header line of a diff. */
    static String title(String document, int number, List<Version> versions) {
        String name = document + " version " + number;
        return versions.stream()
                .filter(version -> version.number() == number)
                .map(version -> name + "\t" + TIME.format(Instant.ofEpochMilli(version.atMs())))
                .findFirst()
                .orElse(name);
    }
}

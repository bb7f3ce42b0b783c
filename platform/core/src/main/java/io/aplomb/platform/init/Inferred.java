package io.aplomb.platform.init;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.SourcePosition;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What an application's own files say about its platform. Not thread-safe. */
public final class Inferred {
    private static final int MAX_NAME_CHARS = 24;

    /** The names that an application, its database or a platform cannot have. */
    private static final String RESERVED =
            "entry|database|cache|origin|mysql|sys|postgres|template[01]|public|none|pg-.*|aplomb(-.*)?|";

    private final String name;
    private final String kind;
    private final Section platform = new Section();
    private final Section entry = new Section();
    private final Section application;
    private final Set<Diagnostic> notes = new LinkedHashSet<>();
    private final Map<String, String> newFiles = new TreeMap<>();

    /**
     * Begins an application.
     *
     * @param name any text, from which its name is derived
     * @param kind what it is, such as {@code Django}
     */
    public Inferred(String name, String kind) {
        this.name = validName(name, "web");
        this.kind = kind;
        application = platform.section("applications").section(this.name);
    }

    /** Returns the valid name that is nearest to a text. */
    public static String validName(String text, String otherwise) {
        String name =
                text.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceFirst("^[^a-z]+", "");
        name = name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)).replaceFirst("-$", "");
        return name.matches(RESERVED) ? otherwise : name;
    }

    /** Returns the name of the application. */
    public String name() {
        return name;
    }

    public String kind() {
        return kind;
    }

    /** Returns the top of the platform file. */
    public Section platform() {
        return platform;
    }

    public Section entry() {
        return entry;
    }

    public Section application() {
        return application;
    }

    /** Gives the platform a database, unless it has one. */
    public void database(String engine, SourcePosition source) {
        platform.section("database").put("engine", engine, source);
        platform.section("database").put("tune", "true", source);
    }

    /** Gives the application a Valkey. */
    public void valkey(SourcePosition source) {
        platform.section("valkey").add("applications", name, source);
    }

    /** Records that the application keeps its state in files that only one instance may open. */
    public void sqlite(SourcePosition source) {
        application.put("single", "true", source);
        Section files = platform.section("files");
        files.put("disk", "/srv/bricks", source);
        files.put("root-disk", "true", source);
        files.put("mount", "/srv/shared", source);
        // The write-ahead log of SQLite needs a shared mapping.
        files.put("cache", "true", source);
    }

    /** Returns why a second program would damage the files of {@link #sqlite}, if there is one. */
    public Optional<String> sqliteConflict() {
        return Stream.of("release", "workers", "jobs")
                .filter(key -> platform.has("files") && application.has(key))
                .findFirst()
                .map(
                        "the application keeps its state in files, as with SQLite, and its %s could open them on another machine; give it PostgreSQL or MariaDB"
                                ::formatted);
    }

    /** Returns whether the platform has data that backups would keep. */
    public boolean hasData() {
        return platform.has("database") || platform.has("valkey") || application.has("shared");
    }

    /** Records something that the user must know. The text must have no secret. */
    public void note(SourcePosition at, String text) {
        notes.add(Diagnostic.notice(at, text));
    }

    /** Returns the notes in the order of their positions, each as one line. */
    public List<String> notes() {
        return notes.stream()
                .sorted(Comparator.comparing(Diagnostic::position))
                .map(note -> Section.place(note.position()) + ": " + note.message())
                .toList();
    }

    /** Returns the texts of the files that the project needs, by their paths in it. */
    public Map<String, String> newFiles() {
        return newFiles;
    }
}

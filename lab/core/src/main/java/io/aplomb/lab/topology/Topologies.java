package io.aplomb.lab.topology;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Finds topologies: those shipped with this program by their names, others by their files. */
public final class Topologies {
    /** The names that need no file. */
    public static final List<String> SHIPPED = List.of("tp5", "module16", "progres");

    private static final String FILE = "topology.yaml";

    private Topologies() {}

    /** A topology that cannot be used; the message has each finding with its place. */
    public static final class InvalidTopology extends IOException {
        private static final long serialVersionUID = 1;

        InvalidTopology(String findings) {
            super(findings.stripTrailing());
        }
    }

    /**
     * Reads a topology.
     *
     * @param word the name of a shipped one, or a file
     * @throws InvalidTopology with all that is wrong
     */
    public static Topology load(String word) throws IOException {
        if (SHIPPED.contains(word)) {
            return shipped(word);
        }
        Path file = Path.of(word);
        if (!Files.isRegularFile(file)) {
            Diagnostic missing =
                    Diagnostic.error(
                            SourcePosition.ofFile(word),
                            "there is neither such a file nor a shipped topology of that name");
            throw new InvalidTopology(
                    missing.suggesting(Suggestions.advice(word, SHIPPED)).render());
        }
        return read(
                word,
                nameOf(file),
                Files.readString(file),
                name ->
                        Optional.of(file.resolveSibling(name).toAbsolutePath())
                                .filter(Files::exists)
                                .map(FileSource.Disk::new));
    }

    /** What a lab is called whose file is called so. */
    private static String nameOf(Path file) {
        String whole = file.getFileName().toString().toLowerCase(Locale.ROOT);
        int dot = whole.indexOf('.');
        String name = (dot > 0 ? whole.substring(0, dot) : whole).replaceAll("[^a-z0-9-]", "-");
        return TopologyReader.NAME.matcher(name).matches() ? name : "lab";
    }

    private static Topology shipped(String name) throws IOException {
        String folder = name + "/";
        try (InputStream in = Topologies.class.getResourceAsStream(folder + FILE)) {
            if (in == null) {
                throw new IOException("this program has no topology " + name);
            }
            return read(
                    name + "/" + FILE,
                    name,
                    new String(in.readAllBytes(), StandardCharsets.UTF_8),
                    file ->
                            Optional.ofNullable(Topologies.class.getResource(folder + file))
                                    .map(_ -> new FileSource.Resource(folder + file)));
        }
    }

    /**
     * Reads a topology's text.
     *
     * @param beside finds the files that it names
     */
    static Topology read(
            String file, String name, String text, Function<String, Optional<FileSource>> beside)
            throws InvalidTopology {
        Diagnostics findings = new Diagnostics();
        Optional<Topology> topology = new TopologyReader(file, beside, findings).read(name, text);
        if (topology.isEmpty() || findings.hasErrors()) {
            throw new InvalidTopology(findings.render());
        }
        return topology.get();
    }
}

package io.aplomb.lab.topology;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.host.file.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Loads topologies: bundled ones by name, others from files. */
public final class Topologies {
    /** The names of the bundled topologies. */
    public static final List<String> SHIPPED =
            List.of("tp5", "db-postgresql", "db-mariadb", "two-sites");

    private static final String FILE = "topology.yaml";

    private Topologies() {}

    /** Signals an invalid topology. The message lists every error with its position. */
    public static final class InvalidTopology extends IOException {
        private static final long serialVersionUID = 1;

        InvalidTopology(String findings) {
            super(findings.stripTrailing());
        }
    }

    /**
     * Loads a topology.
     *
     * @param nameOrPath the name of a bundled topology, or a file path
     * @throws InvalidTopology with all errors found
     */
    public static Topology load(String nameOrPath) throws IOException {
        return load(nameOrPath, SHIPPED);
    }

    /**
     * Like {@link #load(String)}, for a caller that knows more names.
     *
     * @param suggested the names to suggest if there is no such topology
     */
    public static Topology load(String nameOrPath, List<String> suggested) throws IOException {
        if (SHIPPED.contains(nameOrPath)) {
            return shipped(nameOrPath);
        }
        Path file = Path.of(nameOrPath);
        if (!Files.isRegularFile(file)) {
            Diagnostic missing =
                    Diagnostic.error(
                            SourcePosition.ofFile(nameOrPath),
                            "there is neither such a file nor a shipped topology of that name");
            throw new InvalidTopology(
                    missing.withSuggestion(Suggestions.advice(nameOrPath, suggested)).render());
        }
        return read(
                nameOrPath,
                nameOf(file),
                TextFile.read(file, YamlReader.MAX_BYTES),
                name ->
                        Optional.of(file.resolveSibling(name).toAbsolutePath())
                                .filter(Files::exists)
                                .map(FileSource.Disk::new));
    }

    /** Derives a lab name from a file name. */
    private static String nameOf(Path file) {
        String fileName = file.getFileName().toString().toLowerCase(Locale.ROOT);
        int dot = fileName.indexOf('.');
        String name =
                (dot > 0 ? fileName.substring(0, dot) : fileName).replaceAll("[^a-z0-9-]", "-");
        return TopologyReader.NAME.matcher(name).matches() ? name : "lab";
    }

    private static Topology shipped(String name) throws IOException {
        String directory = name + "/";
        try (InputStream in = Topologies.class.getResourceAsStream(directory + FILE)) {
            if (in == null) {
                throw new IOException("missing bundled topology " + name);
            }
            return read(
                    name + "/" + FILE,
                    name,
                    new String(in.readAllBytes(), StandardCharsets.UTF_8),
                    file ->
                            Optional.of(Path.of(directory, file).normalize().toString())
                                    .filter(path -> Topologies.class.getResource(path) != null)
                                    .map(FileSource.Resource::new));
        }
    }

    /**
     * Parses a topology.
     *
     * @param resolver resolves the files that it refers to
     */
    static Topology read(
            String file, String name, String text, Function<String, Optional<FileSource>> resolver)
            throws InvalidTopology {
        Diagnostics findings = new Diagnostics();
        Optional<Topology> topology = new TopologyReader(file, resolver, findings).read(name, text);
        if (topology.isEmpty() || findings.hasErrors()) {
            throw new InvalidTopology(findings.render());
        }
        return topology.get();
    }
}

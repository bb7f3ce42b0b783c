package io.aplomb.platform.apply;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.file.PlatformReader;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.node.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A valid platform file on this computer. Immutable.
 *
 * @param directory the directory at which its relative paths begin
 */
public record Source(Path directory, PlatformFile contents) {
    /** The file that marks a machine of a lab. */
    public static final String LAB_MARKER = "/etc/lab/platform";

    /**
     * Reads a file.
     *
     * @throws IOException with all its errors
     */
    public static Source read(String file) throws IOException {
        Path path = Path.of(file);
        if (!Files.isRegularFile(path)) {
            throw new IOException(
                    "there is no file %s; create one: aplomb init %s".formatted(file, file));
        }
        Path directory = Objects.requireNonNull(path.toAbsolutePath().getParent());
        Diagnostics diagnostics = new Diagnostics();
        Optional<PlatformFile> contents =
                PlatformReader.read(
                        file,
                        Files.readString(path),
                        name -> Files.exists(directory.resolve(name)),
                        diagnostics);
        return new Source(
                directory,
                contents.orElseThrow(() -> new IOException(diagnostics.render().stripTrailing())));
    }

    /** Returns the absolute form of a path in the file. */
    Path resolve(String path) {
        return directory.resolve(path).normalize();
    }

    /** Reads the local files of a site, and compiles it. */
    public Desired compile(Platform site) throws IOException {
        Map<String, Artifact> artifacts = new HashMap<>();
        for (Application application : site.applications()) {
            for (String name : application.program().localPaths()) {
                Path path = resolve(name);
                if (!artifacts.containsKey(name)) {
                    artifacts.put(
                            name,
                            new Artifact(
                                    name,
                                    Archive.digest(path),
                                    String.valueOf(path.getFileName()),
                                    Files.isDirectory(path)));
                }
            }
        }
        Map<String, String> texts = new HashMap<>();
        for (String name :
                Stream.of(site.entry().haproxy(), site.entry().vcl())
                        .flatMap(Optional::stream)
                        .toList()) {
            texts.put(name, Files.readString(resolve(name)));
        }
        return Desired.of(site, new LocalFiles(artifacts, texts));
    }
}

package io.aplomb.platform.apply;

import io.aplomb.base.Diagnostics;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.file.PlatformReader;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.node.Archive;
import io.aplomb.platform.node.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A valid platform file on this computer. Immutable.
 *
 * @param directory the real path of the directory at which its relative paths begin
 * @param author the user ID of its owner
 */
public record Source(Path directory, int author, PlatformFile contents) {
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
        Path directory = Objects.requireNonNull(path.toAbsolutePath().getParent()).toRealPath();
        Diagnostics diagnostics = new Diagnostics();
        Optional<PlatformFile> contents =
                PlatformReader.read(
                        file,
                        Files.readString(path),
                        name -> Files.exists(directory.resolve(name)),
                        diagnostics);
        return new Source(
                directory,
                (int) Files.getAttribute(path, "unix:uid"),
                contents.orElseThrow(() -> new IOException(diagnostics.render().stripTrailing())));
    }

    /**
     * Returns what a path in the file names. The symbolic links on the way are resolved only if
     * they are root's or those of the file's author, who decides what runs as root anyway.
     */
    SourceTree tree(String name) throws IOException {
        Path path = directory.resolve(name).normalize();
        Path real = path.toRealPath();
        return new SourceTree(
                !real.equals(path) && isTrusted(path) ? real : path,
                String.valueOf(path.getFileName()));
    }

    private boolean isTrusted(Path path) throws IOException {
        SystemAccount account = SystemAccount.controlling(path);
        return !account.switched() || account.uid() == author;
    }

    /** Reads the local files of a site, and compiles it. */
    public Desired compile(Platform site) throws IOException {
        Set<Artifact> artifacts = new HashSet<>();
        for (Application application : site.applications()) {
            String reader = application.account().name();
            for (String name : application.program().localPaths()) {
                SourceTree tree = tree(name);
                artifacts.add(
                        new Artifact(
                                name,
                                reader,
                                Archive.digest(tree, reader),
                                tree.name(),
                                Files.isDirectory(tree.path())));
            }
        }
        Map<String, String> texts = new HashMap<>();
        for (String name :
                Stream.of(site.entry().haproxy(), site.entry().vcl())
                        .flatMap(Optional::stream)
                        .toList()) {
            texts.put(name, Files.readString(directory.resolve(name)));
        }
        return Desired.of(site, new LocalFiles(artifacts, texts));
    }
}

package io.aplomb.platform.cli;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.host.file.TextFile;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.ProjectFiles;
import io.aplomb.platform.init.compose.ComposeFile;
import io.aplomb.platform.init.project.Project;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The project or the Compose file that {@code aplomb init} reads.
 *
 * @param source its real path
 * @param home the real path of the platform file's directory
 */
record InitSource(Path source, Path home) implements ProjectFiles {
    /** The lock file of a large project has some megabytes. */
    private static final int MAX_FILE_BYTES = 16 << 20;

    /** Without a path, the source is the directory of the platform file. */
    static InitSource of(Path platformFile, Optional<String> from) throws IOException {
        Path home = Objects.requireNonNull(platformFile.toAbsolutePath().getParent()).toRealPath();
        if (from.isPresent() && !Files.exists(Path.of(from.get()))) {
            throw new IOException("there is no file or directory " + from.get());
        }
        return new InitSource(from.isPresent() ? Path.of(from.get()).toRealPath() : home, home);
    }

    /**
     * A project takes precedence over the Compose file in it, which usually serves its developers.
     */
    Inferred read(Map<String, String> environment) throws IOException {
        Diagnostics errors = new Diagnostics();
        Optional<Inferred> inferred;
        try {
            inferred =
                    Files.isDirectory(source)
                            ? project(errors)
                            : compose(source, environment, errors);
            Optional<String> compose = ComposeFile.NAMES.stream().filter(this::isFile).findFirst();
            if (inferred.isEmpty() && !errors.hasErrors() && compose.isPresent()) {
                inferred = compose(source.resolve(compose.get()), environment, errors);
            }
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
        if (errors.hasErrors()) {
            throw new IOException(
                    "%s cannot be converted, so nothing was written\n%s"
                            .formatted(source, errors.render().stripTrailing()));
        }
        return inferred.orElseThrow(() ->
                new IOException(
                        """
                        %s has no Compose file, and none of these: %s
                          name a project's directory with --from; or write a Procfile with the line 'web: COMMAND';
                          or edit a file yourself: aplomb init --template small; the template 'full' has a web archive\
                        """
                                .formatted(source, String.join(", ", Project.frameworks()))));
    }

    private Optional<Inferred> project(Diagnostics errors) {
        String path = home.equals(source) ? "." : home.relativize(source).toString();
        return new Project(String.valueOf(source.getFileName()), path, this).read(errors);
    }

    private Optional<Inferred> compose(
            Path file, Map<String, String> environment, Diagnostics errors) throws IOException {
        return ComposeFile.convert(
                String.valueOf(file.getFileName()),
                TextFile.read(file, YamlReader.MAX_BYTES),
                this,
                environment,
                errors);
    }

    /** Returns the name of the directory that has a project in it, or else the application's. */
    String platformName(Inferred inferred) {
        return Files.isDirectory(source)
                ? Inferred.validName(String.valueOf(home.getFileName()), inferred.name())
                : inferred.name();
    }

    /** Writes a file that the project needs unless it has one, and returns a sentence on that. */
    String add(String path, String text) throws IOException {
        Path file = source.resolve(path);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return "Kept your %s. Check that it has these settings:\n%s"
                    .formatted(path, text.indent(4).stripTrailing());
        }
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        return "Wrote %s, which belongs to the project.".formatted(home.relativize(file));
    }

    private Path resolve(String path) {
        return Files.isDirectory(source) ? source.resolve(path) : source.resolveSibling(path);
    }

    @Override
    public Optional<String> text(String path) {
        try {
            return isFile(path)
                    ? Optional.of(
                            TextFile.read(resolve(path), MAX_FILE_BYTES)
                                    .replaceFirst("^\uFEFF", ""))
                    : Optional.empty();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public boolean isFile(String path) {
        return !path.contains("\0") && Files.isRegularFile(resolve(path));
    }

    @Override
    public List<String> list(String directory) {
        if (directory.contains("\0") || !Files.isDirectory(resolve(directory))) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(resolve(directory))) {
            return entries.map(each -> String.valueOf(each.getFileName())).sorted().toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}

package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.tls.StartupFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Expands the arguments of {@code -f} to the files to read. */
public final class ConfigurationFiles {
    private ConfigurationFiles() {}

    /** Signals a missing or unreadable file. The message is shown to the user. */
    public static final class MissingException extends Exception {
        private static final long serialVersionUID = 1L;

        MissingException(String message) {
            super(message);
        }
    }

    /**
     * Returns the files to read, in order. As in HAProxy (management.txt section 3), a directory
     * expands to its non-hidden {@code *.cfg} files in byte order.
     */
    public static List<Path> expand(List<String> names, Path directory) throws MissingException {
        List<Path> files = new ArrayList<>();
        for (String name : names) {
            Path path = directory.resolve(name);
            if (Files.isDirectory(path)) {
                files.addAll(inside(path));
            } else if (Files.isReadable(path)) {
                files.add(path);
            } else if (Files.exists(path)) {
                throw new MissingException(
                        "Could not open configuration file " + name + " : Permission denied");
            } else {
                throw new MissingException(
                        "Cannot open configuration file/directory "
                                + name
                                + " : No such file or directory");
            }
        }
        return files;
    }

    /** Returns the files that a name currently expands to, at startup or on reload. */
    public static List<Path> current(Path name) throws IOException {
        return StartupFiles.isDirectory(name)
                ? StartupFiles.list(name).stream()
                        .filter(ConfigurationFiles::isConfiguration)
                        .toList()
                : List.of(name);
    }

    private static List<Path> inside(Path directory) throws MissingException {
        try {
            return current(directory);
        } catch (IOException unreadable) {
            throw new MissingException(
                    "Cannot open configuration directory "
                            + directory
                            + " : "
                            + unreadable.getMessage());
        }
    }

    private static boolean isConfiguration(Path path) {
        String name = path.getFileName().toString();
        return name.endsWith(".cfg") && !name.startsWith(".");
    }
}

package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.tls.StartupFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** From what {@code -f} names to the files to read. */
public final class ConfigurationFiles {
    private ConfigurationFiles() {}

    /** A name that leads to no file; the message is for the user. */
    public static final class MissingException extends Exception {
        private static final long serialVersionUID = 1L;

        MissingException(String message) {
            super(message);
        }
    }

    /**
     * The files to read, in order. A folder stands for its {@code *.cfg} files in byte order,
     * hidden ones left out, as in HAProxy (management.txt section 3).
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

    /** The files that a name stands for now, at the start or at a reload. */
    public static List<Path> current(Path name) throws IOException {
        return StartupFiles.isDirectory(name)
                ? StartupFiles.list(name).stream()
                        .filter(ConfigurationFiles::isConfiguration)
                        .toList()
                : List.of(name);
    }

    private static List<Path> inside(Path folder) throws MissingException {
        try {
            return current(folder);
        } catch (IOException unreadable) {
            throw new MissingException(
                    "Cannot open configuration directory "
                            + folder
                            + " : "
                            + unreadable.getMessage());
        }
    }

    private static boolean isConfiguration(Path path) {
        String name = path.getFileName().toString();
        return name.endsWith(".cfg") && !name.startsWith(".");
    }
}

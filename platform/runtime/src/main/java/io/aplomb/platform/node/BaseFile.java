package io.aplomb.platform.node;

import io.aplomb.base.yaml.YamlReader;
import io.aplomb.host.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The reader of a file that a platform file extends. */
public final class BaseFile {
    private BaseFile() {}

    /** Returns its text, or empty unless it is a regular file that can be read as text. */
    public static Optional<String> text(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? Optional.of(TextFile.read(file, YamlReader.MAX_BYTES))
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}

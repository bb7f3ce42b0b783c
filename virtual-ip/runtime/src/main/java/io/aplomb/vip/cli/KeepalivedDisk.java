package io.aplomb.vip.cli;

import io.aplomb.base.Bytes;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.linux.SystemError;
import io.aplomb.vip.keepalived.KeepalivedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * File system access for the keepalived.conf parser.
 *
 * @param overrides content that replaces that of a file, by file name
 */
public record KeepalivedDisk(Map<String, byte[]> overrides) implements KeepalivedFiles {

    /** Creates an instance without replacements. */
    public KeepalivedDisk() {
        this(Map.of());
    }

    @Override
    public Content read(String path) {
        byte[] override = overrides.get(path);
        if (override != null) {
            return new Content.Data(Bytes.of(override));
        }
        try {
            return new Content.Data(Bytes.of(NamedFiles.read(Path.of(path))));
        } catch (IOException failure) {
            return new Content.Unreadable(SystemError.reason(failure));
        }
    }

    @Override
    public List<String> list(String directory) {
        try (Stream<Path> entries = Files.list(Path.of(directory))) {
            return entries.map(entry -> String.valueOf(entry.getFileName())).toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}

package io.aplomb.vip.keepalived;

import io.aplomb.base.Bytes;
import java.util.List;
import java.util.Map;

/** In-memory file system for tests, keyed by path. */
public record MemoryFiles(Map<String, String> contents) implements KeepalivedFiles {

    @Override
    public Content read(String path) {
        String text = contents.get(path);
        return text == null
                ? new Content.Unreadable("No such file or directory")
                : new Content.Data(Bytes.ofUtf8(text));
    }

    @Override
    public List<String> list(String directory) {
        String prefix = directory.endsWith("/") ? directory : directory + "/";
        return contents.keySet().stream()
                .filter(path -> path.startsWith(prefix))
                .map(path -> path.substring(prefix.length()).replaceFirst("/.*", ""))
                .distinct()
                .toList();
    }
}

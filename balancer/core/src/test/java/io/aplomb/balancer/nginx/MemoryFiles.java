package io.aplomb.balancer.nginx;

import io.aplomb.base.Bytes;
import java.util.List;
import java.util.Map;

/**
 * In-memory files for tests. A pattern matches every path that starts with its text before the
 * asterisk.
 */
public record MemoryFiles(Map<String, String> texts) implements NginxFiles {

    public MemoryFiles {
        texts = Map.copyOf(texts);
    }

    @Override
    public Kind kind(String path) {
        return texts.containsKey(path) ? Kind.FILE : Kind.ABSENT;
    }

    @Override
    public Content read(String path) {
        String text = texts.get(path);
        return text == null
                ? new Content.Unreadable("No such file or directory")
                : new Content.Data(Bytes.ofUtf8(text));
    }

    @Override
    public List<String> matching(String pattern) {
        String prefix = pattern.substring(0, pattern.indexOf('*'));
        return texts.keySet().stream().filter(path -> path.startsWith(prefix)).sorted().toList();
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.pattern.SampleResources;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.base.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adapter that reads pattern files and maps through the configuration's {@link FileResolver}. */
record FileSampleResources(FileResolver files) implements SampleResources {

    /** HAProxy reads a line up to its first CR or NUL. */
    private static final String IGNORED_REST = "[\\r\\x00][^\\n]*";

    @Override
    public @Nullable List<String> lines(String path) {
        if (path.startsWith("virt@")) {
            return List.of(); // a virtual map has no file and is filled at run time (since 3.1)
        }
        return switch (files.read(path)) {
            case FileResolver.Content.Data(Bytes bytes) ->
                    ByteStrings.text(bytes.toArray()).replaceAll(IGNORED_REST, "").lines().toList();
            case FileResolver.Content.Unreadable _ -> null;
        };
    }

    @Override
    public @Nullable String address(String host) {
        return files.address(host);
    }
}

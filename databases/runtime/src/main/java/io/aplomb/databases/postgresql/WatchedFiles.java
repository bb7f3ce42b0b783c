package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.Account;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The reader of the few files that a periodic check examines. A read as the server's account needs
 * a new thread, so it is repeated only when the file's attributes have changed. Thread-safe.
 */
final class WatchedFiles {
    /** A file can change again within one tick of its timestamps, which is at most this long. */
    private static final long SETTLED_MS = 2_000;

    private final Account account;
    private final Map<Path, Contents> known = new ConcurrentHashMap<>();

    private record Contents(Map<String, Object> attributes, String text) {}

    WatchedFiles(Account account) {
        this.account = account;
    }

    /** Returns what {@link Account#read} would return. */
    String read(Path file) throws IOException {
        long nowMs = System.currentTimeMillis();
        Map<String, Object> attributes;
        try {
            // No program can set the time of the last status change.
            attributes = Files.readAttributes(file, "unix:dev,ino,size,ctime");
        } catch (IOException _) {
            return account.read(file);
        }
        Contents contents = known.get(file);
        if (contents == null || !contents.attributes().equals(attributes)) {
            contents = new Contents(attributes, account.read(file));
            if (attributes.get("ctime") instanceof FileTime changed
                    && nowMs - changed.toMillis() > SETTLED_MS) {
                known.put(file, contents);
            }
        }
        return contents.text();
    }
}

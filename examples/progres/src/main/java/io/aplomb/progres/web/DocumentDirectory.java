package io.aplomb.progres.web;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A directory for the contents of documents, on a volume that all servers share. Thread-safe.
 *
 * <p>A file is named by its checksum, so a request that is repeated on another server writes the
 * same file.
 */
record DocumentDirectory(Path path) {

    /** Stores the contents, and returns the name of the file once it is on disk. */
    String write(byte[] content) throws IOException {
        String name = checksum(content);
        // Never truncated: another request may already refer to it. It can only get the same bytes.
        try (FileChannel file =
                FileChannel.open(
                        path.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(file).write(content);
            file.force(true);
        }
        try (FileChannel directory = FileChannel.open(path)) {
            directory.force(true);
        }
        return name;
    }

    byte[] read(String name) throws IOException {
        return Files.readAllBytes(path.resolve(name));
    }

    /**
     * Returns whether a file has the checksum that its name states.
     *
     * @throws java.nio.file.NoSuchFileException if it does not exist
     */
    boolean isIntact(String name) throws IOException {
        return checksum(read(name)).equals(name);
    }

    private static String checksum(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}

package io.aplomb.host.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * The reader of a file that the user of a command has named. Unlike {@link NamedFiles}, it also
 * reads pipes, and needs no system call of Linux.
 */
public final class TextFile {
    private TextFile() {}

    /**
     * Returns the bytes of a file.
     *
     * @throws FileSystemException if it has more than the limit
     */
    public static byte[] bytes(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new FileSystemException(
                        file.toString(), null, "larger than the limit of " + maxBytes + " bytes");
            }
            return bytes;
        }
    }

    /**
     * Returns the text of a file in UTF-8.
     *
     * @throws FileSystemException if it has more bytes than the limit, or another encoding
     */
    public static String read(Path file, int maxBytes) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(bytes(file, maxBytes));
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException malformed) {
            long line =
                    1
                            + IntStream.range(0, bytes.position())
                                    .filter(i -> bytes.get(i) == '\n')
                                    .count();
            throw new FileSystemException(
                    file.toString(),
                    null,
                    "line %d is not UTF-8; save the file in that encoding".formatted(line));
        }
    }
}

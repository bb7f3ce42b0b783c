package io.aplomb.lab.loopback;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Changes texts where they lie. */
public final class TextFiles {
    /** Larger files are no configurations. */
    private static final long LARGEST_BYTES = 1 << 20;

    private TextFiles() {}

    /** Changes a file, or all below a folder; what is no text stays as it is. */
    public static void rewrite(Path place, UnaryOperator<String> change) throws IOException {
        try (Stream<Path> all = Files.walk(place)) {
            for (Path file : (Iterable<Path>) all::iterator) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && Files.size(file) <= LARGEST_BYTES) {
                    rewriteFile(file, change);
                }
            }
        }
    }

    private static void rewriteFile(Path file, UnaryOperator<String> change) throws IOException {
        String text;
        try {
            text = Files.readString(file);
        } catch (CharacterCodingException binary) {
            return;
        }
        String changed = change.apply(text);
        if (text.indexOf('\0') < 0 && !changed.equals(text)) {
            Files.writeString(file, changed);
        }
    }
}

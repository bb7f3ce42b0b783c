package io.aplomb.lab.loopback;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Rewrites text files in place. */
public final class TextFiles {
    /** Larger files are assumed not to be configurations. */
    private static final long LARGEST_BYTES = 1 << 20;

    private TextFiles() {}

    /** Rewrites a file, or all files below a directory. Binary files are left unchanged. */
    public static void rewrite(Path path, UnaryOperator<String> change) throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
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

package io.aplomb.base;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The characters that an editor shows as a space or not at all, such as the no-break space in text
 * that was copied from a web page.
 */
public final class InvisibleCharacters {
    private InvisibleCharacters() {}

    /** Returns whether a character is one of them. The space and the tab are not. */
    public static boolean contains(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.SPACE_SEPARATOR -> codePoint != ' ';
            case Character.CONTROL -> codePoint != '\t';
            case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }

    /**
     * Returns the number and the name of any character, such as {@code U+00A0 (NO-BREAK SPACE)}.
     */
    public static String name(int codePoint) {
        String name = Character.getName(codePoint);
        return "U+%04X%s".formatted(codePoint, name == null ? "" : " (" + name + ")");
    }

    /**
     * Describes the first one in a line, such as {@code the invisible character U+00A0 (NO-BREAK
     * SPACE) in column 7}.
     *
     * @param line a text, or the bytes of UTF-8 with one in each character, as some parsers keep
     *     them
     */
    public static Optional<String> firstIn(String line) {
        int[] codePoints = decoded(line).codePoints().toArray();
        for (int i = 0; i < codePoints.length; i++) {
            boolean endsLine = codePoints[i] == '\r' && i == codePoints.length - 1;
            if (contains(codePoints[i]) && !endsLine) {
                return Optional.of(
                        "the invisible character %s in column %d"
                                .formatted(name(codePoints[i]), i + 1));
            }
        }
        return Optional.empty();
    }

    private static String decoded(String line) {
        try {
            ByteBuffer bytes =
                    StandardCharsets.ISO_8859_1.newEncoder().encode(CharBuffer.wrap(line));
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException alreadyText) {
            return line;
        }
    }
}

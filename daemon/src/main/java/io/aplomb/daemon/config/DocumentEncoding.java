package io.aplomb.daemon.config;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Converts between a document's bytes and its text, using UTF-8, or Latin-1 if the bytes are not
 * valid UTF-8.
 */
final class DocumentEncoding {
    private DocumentEncoding() {}

    static String decode(byte[] bytes) {
        return new String(bytes, charset(bytes));
    }

    /** Encodes a text in the charset of the document it replaces, if possible. */
    static byte[] encode(String text, byte[] previous) {
        Charset preferred = charset(previous);
        return text.getBytes(
                preferred.newEncoder().canEncode(text) ? preferred : StandardCharsets.UTF_8);
    }

    private static Charset charset(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return StandardCharsets.UTF_8;
        } catch (CharacterCodingException other) {
            return StandardCharsets.ISO_8859_1;
        }
    }
}

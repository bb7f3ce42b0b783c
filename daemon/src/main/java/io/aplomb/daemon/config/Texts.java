package io.aplomb.daemon.config;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Converts between a document's bytes and its text, using UTF-8, or Latin-1 if the bytes are not valid UTF-8. */
final class Texts {
    private Texts() {}

    static String text(byte[] octets) {
        return new String(octets, charset(octets));
    }

    /** Encodes a text in the charset of the document it replaces, if possible. */
    static byte[] octets(String text, byte[] like) {
        Charset wanted = charset(like);
        return text.getBytes(wanted.newEncoder().canEncode(text) ? wanted : StandardCharsets.UTF_8);
    }

    private static Charset charset(byte[] octets) {
        try {
            var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(octets));
            return StandardCharsets.UTF_8;
        } catch (CharacterCodingException other) {
            return StandardCharsets.ISO_8859_1;
        }
    }
}

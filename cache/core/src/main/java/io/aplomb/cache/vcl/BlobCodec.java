package io.aplomb.cache.vcl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The encodings of the module {@code blob}. */
enum BlobCodec {
    IDENTITY,
    BASE64,
    BASE64URL,
    BASE64URLNOPAD,
    BASE64CF,
    HEX,
    URL;

    String encode(byte[] bytes, boolean upper) {
        HexFormat hex = upper ? HexFormat.of().withUpperCase() : HexFormat.of();
        return switch (this) {
            case IDENTITY -> new String(bytes, ISO_8859_1).split("\0", 2)[0];
            case BASE64 -> Base64.getEncoder().encodeToString(bytes);
            case BASE64URL -> Base64.getUrlEncoder().encodeToString(bytes);
            case BASE64URLNOPAD -> Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
            case BASE64CF ->
                    BASE64.encode(bytes, upper)
                            .replace('+', '-')
                            .replace('/', '~')
                            .replace('=', '_');
            case HEX -> hex.formatHex(bytes);
            case URL -> percentEncode(bytes, hex);
        };
    }

    /** Returns null if the text is not in this encoding. */
    byte @Nullable [] decode(String text) {
        try {
            return switch (this) {
                case IDENTITY -> text.getBytes(ISO_8859_1);
                case BASE64 -> Base64.getDecoder().decode(text);
                case BASE64URL -> Base64.getUrlDecoder().decode(text);
                case BASE64URLNOPAD -> text.contains("=") ? null : BASE64URL.decode(text);
                case BASE64CF ->
                        BASE64.decode(text.replace('-', '+').replace('~', '/').replace('_', '='));
                case HEX -> HexFormat.of().parseHex(text.length() % 2 == 0 ? text : "0" + text);
                case URL -> percentDecode(text);
            };
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static String percentEncode(byte[] bytes, HexFormat hex) {
        StringBuilder out = new StringBuilder();
        for (byte b : bytes) {
            if (b > 0 && (Character.isLetterOrDigit(b) || "-._~".indexOf(b) >= 0)) {
                out.append((char) b);
            } else {
                out.append('%').append(hex.toHexDigits(b));
            }
        }
        return out.toString();
    }

    private static byte @Nullable [] percentDecode(String text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int i = 0;
        while (i < text.length()) {
            char c = text.charAt(i);
            if (c == '%' && i + 3 > text.length()) {
                return null;
            }
            out.write(c == '%' ? HexFormat.fromHexDigits(text, i + 1, i + 3) : c);
            i += c == '%' ? 3 : 1;
        }
        return out.toByteArray();
    }
}

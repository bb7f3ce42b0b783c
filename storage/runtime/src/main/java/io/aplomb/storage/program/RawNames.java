package io.aplomb.storage.program;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Conversions between paths and the bytes of their names, in any encoding. A file URI is the only
 * form in which the JDK accepts and returns those bytes.
 */
public final class RawNames {
    private RawNames() {}

    /** Returns the path of an absolute name, or of one that is relative to a directory. */
    public static Path resolve(Path directory, byte[] name) {
        StringBuilder uri = new StringBuilder("file:///");
        for (byte each : name) {
            uri.append(each == '/' ? "/" : "%" + HexFormat.of().toHexDigits(each));
        }
        Path absolute = Path.of(URI.create(uri.toString().replaceFirst("/{4,}", "///")));
        return absolute.getNameCount() == 0 || name[0] == '/'
                ? absolute
                : directory.resolve(absolute.subpath(0, absolute.getNameCount()));
    }

    /** Returns the bytes of an absolute path. */
    public static byte[] bytes(Path path) {
        String text = path.toUri().getRawPath();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int i = 0;
        while (i < text.length()) {
            boolean escaped = text.charAt(i) == '%';
            bytes.write(escaped ? HexFormat.fromHexDigits(text, i + 1, i + 3) : text.charAt(i));
            i += escaped ? 3 : 1;
        }
        return bytes.toByteArray();
    }
}

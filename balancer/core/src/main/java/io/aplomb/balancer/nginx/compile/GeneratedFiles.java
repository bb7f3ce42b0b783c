package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** File resolver that adds generated error files, which are complete HTTP responses, to the real files. */
record GeneratedFiles(FileResolver files) implements FileResolver {

    private static final String BEGIN = "generated:";
    private static final String WHOLE = BEGIN + "=";
    private static final int STATUS_DIGITS = 3;

    /** Returns the virtual file name of an error response. @param page the file with its body; empty for the built-in page */
    static String page(int status, String page) {
        return BEGIN + status + page;
    }

    /** Returns the virtual file name of a literal response. */
    static String whole(String message) {
        // Encode as hexadecimal: file names are decoded as UTF-8 before they get here, but a
        // message is raw bytes.
        return WHOLE + HexFormat.of().formatHex(message.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public Kind kind(String path) {
        return path.startsWith(BEGIN) ? Kind.FILE : files.kind(path);
    }

    @Override
    public Content read(String path) {
        if (!path.startsWith(BEGIN)) {
            return files.read(path);
        }
        if (path.startsWith(WHOLE)) {
            return new Content.Octets(
                    Bytes.of(HexFormat.of().parseHex(path.substring(WHOLE.length()))));
        }
        int end = BEGIN.length() + STATUS_DIGITS;
        int status = Integer.parseInt(path.substring(BEGIN.length(), end));
        // As in nginx, a missing page does not prevent startup.
        if (end == path.length() || files.kind(path.substring(end)) == Kind.ABSENT) {
            return response(status, "text/html", Answers.page(status));
        }
        return files.read(path.substring(end)) instanceof Content.Octets(Bytes page)
                ? response(
                        status,
                        Answers.typeOf(path),
                        new String(page.toArray(), StandardCharsets.ISO_8859_1))
                : files.read(path.substring(end));
    }

    private static Content response(int status, String type, String page) {
        String message = Answers.message(status, "Content-Type: " + type, page);
        return new Content.Octets(Bytes.of(message.getBytes(StandardCharsets.ISO_8859_1)));
    }
}

package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * File resolver that adds generated error files, which are complete HTTP responses, to the real
 * files.
 */
record GeneratedFiles(FileResolver files) implements FileResolver {

    private static final String PREFIX = "generated:";
    private static final String LITERAL_PREFIX = PREFIX + "=";
    private static final int STATUS_DIGITS = 3;

    /**
     * Returns the virtual file name of an error response.
     *
     * @param page the file with its body; empty for the built-in page
     */
    static String page(int status, String page) {
        return PREFIX + status + page;
    }

    /** Returns the virtual file name of a literal response. */
    static String literal(String message) {
        // Encode as hexadecimal: file names are decoded as UTF-8 before they get here, but a
        // message is raw bytes.
        return LITERAL_PREFIX
                + HexFormat.of().formatHex(message.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public Kind kind(String path) {
        return path.startsWith(PREFIX) ? Kind.FILE : files.kind(path);
    }

    @Override
    public Content read(String path) {
        if (!path.startsWith(PREFIX)) {
            return files.read(path);
        }
        if (path.startsWith(LITERAL_PREFIX)) {
            return new Content.Data(
                    Bytes.of(HexFormat.of().parseHex(path.substring(LITERAL_PREFIX.length()))));
        }
        int end = PREFIX.length() + STATUS_DIGITS;
        int status = Integer.parseInt(path.substring(PREFIX.length(), end));
        // As in nginx, a missing page does not prevent startup.
        if (end == path.length() || files.kind(path.substring(end)) == Kind.ABSENT) {
            return response(status, "text/html", LocalResponses.page(status));
        }
        return files.read(path.substring(end)) instanceof Content.Data(Bytes page)
                ? response(
                        status,
                        LocalResponses.typeOf(path),
                        new String(page.toArray(), StandardCharsets.ISO_8859_1))
                : files.read(path.substring(end));
    }

    private static Content response(int status, String type, String page) {
        String message = LocalResponses.message(status, "Content-Type: " + type, page);
        return new Content.Data(Bytes.of(message.getBytes(StandardCharsets.ISO_8859_1)));
    }
}

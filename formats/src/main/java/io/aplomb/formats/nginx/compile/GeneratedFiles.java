package io.aplomb.formats.nginx.compile;

import io.aplomb.base.Bytes;
import io.aplomb.formats.haproxy.compile.FileResolver;
import java.nio.charset.StandardCharsets;

/** The files of the machine, and whole responses made of pages, for where such a file is wanted. */
record GeneratedFiles(FileResolver files) implements FileResolver {

    private static final String BEGIN = "generated:";
    private static final int STATUS_DIGITS = 3;

    /**
     * The name of a response.
     *
     * @param page file with its body; empty for the program's own
     */
    static String page(int status, String page) {
        return BEGIN + status + page;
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
        int end = BEGIN.length() + STATUS_DIGITS;
        int status = Integer.parseInt(path.substring(BEGIN.length(), end));
        // As in nginx, a page that is missing is no reason not to start.
        if (end == path.length() || files.kind(path.substring(end)) == Kind.ABSENT) {
            return response(status, Answers.page(status));
        }
        return files.read(path.substring(end)) instanceof Content.Octets(Bytes page)
                ? response(status, new String(page.toArray(), StandardCharsets.ISO_8859_1))
                : files.read(path.substring(end));
    }

    private static Content response(int status, String page) {
        byte[] message = Answers.message(status, page).getBytes(StandardCharsets.ISO_8859_1);
        return new Content.Octets(Bytes.of(message));
    }
}

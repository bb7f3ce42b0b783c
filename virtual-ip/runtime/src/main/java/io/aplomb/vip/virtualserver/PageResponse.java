package io.aplomb.vip.virtualserver;

import io.aplomb.base.Bytes;
import io.aplomb.vip.model.Checker.Page;
import io.aplomb.vip.model.Checker.StatusRange;
import io.aplomb.vip.virtualserver.RealServerCheck.Result;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HTTP response to a page check. As in genhash(1), the body is everything after the head, up to
 * Content-Length or the end of the connection. @param status 100 to 999
 */
record PageResponse(int status, Bytes body) {

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/\\d\\.\\d (\\d{3})(?: .*)?");
    private static final int MAX_HEAD_BYTES = 65_536;

    /** Limit that protects memory; pages used for checks are small. */
    private static final int MAX_BODY_BYTES = 16 * 1024 * 1024;

    private static final int CHUNK = 16_384;

    /** Reads the complete response. The socket's timeout applies to each read. */
    static PageResponse read(InputStream in) throws IOException {
        String head = head(in);
        String[] lines = head.split("\r?\n", -1);
        Matcher statusLine = STATUS_LINE.matcher(lines[0]);
        if (!statusLine.matches()) {
            throw new IOException("not an HTTP response: " + lines[0]);
        }
        return new PageResponse(Integer.parseInt(statusLine.group(1)), body(in, length(lines)));
    }

    private static String head(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        int newlines = 0;
        while (newlines < 2) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("connection closed within the response head");
            }
            if (head.size() == MAX_HEAD_BYTES) {
                throw new IOException("response head exceeds 65536 bytes");
            }
            head.write(next);
            if (next == '\n') {
                newlines++;
            } else if (next != '\r') {
                newlines = 0;
            }
        }
        return head.toString(StandardCharsets.ISO_8859_1);
    }

    private static int length(String[] lines) throws IOException {
        for (String line : lines) {
            if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                String value = line.substring(line.indexOf(':') + 1).strip();
                try {
                    return Integer.parseInt(value);
                } catch (NumberFormatException e) {
                    throw new IOException("invalid Content-Length '" + value + "'", e);
                }
            }
        }
        return Integer.MAX_VALUE;
    }

    private static Bytes body(InputStream in, int length) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] chunk = new byte[CHUNK];
        while (body.size() < length) {
            int read = in.read(chunk, 0, Math.min(CHUNK, length - body.size()));
            if (read < 0) {
                break;
            }
            body.write(chunk, 0, read);
            if (body.size() > MAX_BODY_BYTES) {
                throw new IOException("response body exceeds 16 MiB");
            }
        }
        return Bytes.of(body.toByteArray());
    }

    Result evaluate(Page page) {
        if (!page.statuses().isEmpty() && page.statuses().stream().noneMatch(this::isIn)) {
            return Result.failed("status " + status);
        }
        String digest = page.digest();
        if (digest != null && !digest.equalsIgnoreCase(md5())) {
            return Result.failed("digest " + md5());
        }
        Pattern pattern = page.pattern();
        if (pattern != null && found(pattern, page) == page.patternMustNotMatch()) {
            return Result.failed(
                    page.patternMustNotMatch()
                            ? "the pattern is in the body"
                            : "the pattern is not in the body");
        }
        return Result.passed("status " + status);
    }

    private boolean isIn(StatusRange range) {
        return status >= range.first() && status <= range.last();
    }

    private boolean found(Pattern pattern, Page page) {
        // Decode one character per byte, so that offsets are byte offsets.
        String text = new String(body.toArray(), StandardCharsets.ISO_8859_1);
        Matcher matcher = pattern.matcher(text);
        if (page.fromOffset() > text.length() || !matcher.find((int) page.fromOffset())) {
            return false;
        }
        return page.toOffset() < 0 || matcher.start() <= page.toOffset();
    }

    private String md5() {
        try {
            byte[] digest = MessageDigest.getInstance("MD5").digest(body.toArray());
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("MD5 is not available", impossible);
        }
    }
}

package io.aplomb.vip.virtualserver;

import io.aplomb.base.Bytes;
import io.aplomb.vip.model.Checker.Page;
import io.aplomb.vip.model.Checker.StatusRange;
import io.aplomb.vip.virtualserver.RealServerCheck.Result;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HTTP response to a page check. As in genhash(1), the body is everything after the head, up to
 * Content-Length or the end of the connection.
 *
 * @param status 100 to 999
 */
record PageResponse(int status, Bytes body) {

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

package io.aplomb.vip.virtualserver;

import io.aplomb.base.Bytes;
import io.aplomb.base.hash.Digest;
import io.aplomb.vip.model.Checker.Page;
import io.aplomb.vip.model.Checker.StatusRange;
import io.aplomb.vip.virtualserver.RealServerCheck.Result;
import java.util.HexFormat;
import java.util.Optional;

/**
 * HTTP response to a page check. As in genhash(1), the body is everything after the head, up to
 * Content-Length or the end of the connection.
 *
 * @param status 100 to 999
 */
record PageResponse(int status, Bytes body) {

    Result evaluate(Page page, Optional<PagePattern> pattern) {
        if (!page.statuses().isEmpty() && page.statuses().stream().noneMatch(this::isIn)) {
            return Result.failed("status " + status);
        }
        String digest = page.digest();
        if (digest != null && !digest.equalsIgnoreCase(md5())) {
            return Result.failed("digest " + md5());
        }
        return pattern.map(each -> each.evaluate(body))
                .filter(result -> !result.success())
                .orElse(Result.passed("status " + status));
    }

    private boolean isIn(StatusRange range) {
        return status >= range.first() && status <= range.last();
    }

    private String md5() {
        byte[] digest = Digest.MD5.of(body.toArray());
        return HexFormat.of().formatHex(digest);
    }
}

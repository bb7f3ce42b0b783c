package io.aplomb.cache.engine;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.StatusText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of the parts of equal size in which a large response is fetched and stored. The policy and
 * the store see its response with the status 200, and with the Content-Range of the server.
 */
record Slice(long firstByte, int sizeBytes) {
    static final FieldName CONTENT_RANGE = FieldName.of("Content-Range");
    private static final Pattern PART =
            Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/(\\d{1,18})");

    static Slice containing(long offset, int sizeBytes) {
        return new Slice(offset - offset % sizeBytes, sizeBytes);
    }

    /** Returns the value of the Range field. */
    String range() {
        return "bytes=" + firstByte + "-" + (firstByte + sizeBytes - 1);
    }

    /** Returns the length of the whole body, or -1 if the response is not this slice. */
    long totalBytes(HttpHead response) {
        Matcher part = PART.matcher(response.firstValue(CONTENT_RANGE));
        if (!part.matches()) {
            return -1;
        }
        long totalBytes = Long.parseLong(part.group(3));
        return Long.parseLong(part.group(1)) == firstByte
                        && Long.parseLong(part.group(2))
                                == Math.min(firstByte + sizeBytes, totalBytes) - 1
                ? totalBytes
                : -1;
    }

    /** Gives the response of a server the form described above, if it is this slice. */
    void normalize(HttpHead response) {
        if (response.status() == 200) {
            response.remove(CONTENT_RANGE);
        } else if (response.status() == 206 && totalBytes(response) > firstByte) {
            response.setStatus(200, StatusText.of(200));
        }
    }
}

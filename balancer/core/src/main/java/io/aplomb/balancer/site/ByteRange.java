package io.aplomb.balancer.site;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of bytes in a file.
 *
 * @param end the position after the last byte
 */
public record ByteRange(long start, long end) {
    private static final String UNIT = "bytes=";

    /** Up to 18 digits, so that a position cannot overflow. */
    private static final Pattern SPECIFIER =
            Pattern.compile(" *+(?:(\\d{1,18}+) *+- *+(\\d{0,18}+)|-(\\d{1,18}+)) *+");

    /**
     * Interprets a Range field (RFC 9110 section 14.2) as nginx does: ranges are neither sorted nor
     * merged, and the field is ignored if they add up to more than the file.
     *
     * @return empty if the field is ignored, and no range if it cannot be satisfied
     */
    public static Optional<List<ByteRange>> parse(String field, long sizeBytes, int maxRanges) {
        if (field.length() <= UNIT.length()
                || !field.regionMatches(true, 0, UNIT, 0, UNIT.length())) {
            return Optional.empty();
        }
        List<ByteRange> ranges = new ArrayList<>();
        long totalBytes = 0;
        for (String text : field.substring(UNIT.length()).split(",", -1)) {
            Matcher specifier = SPECIFIER.matcher(text);
            if (!specifier.matches()) {
                return Optional.of(List.of());
            }
            ByteRange range = of(specifier, sizeBytes);
            if (range.lengthBytes() > 0) {
                ranges.add(range);
                totalBytes += range.lengthBytes();
            } else if (range.start == 0) {
                return Optional.empty();
            }
            if (ranges.size() > maxRanges || totalBytes > sizeBytes) {
                return Optional.empty();
            }
        }
        return Optional.of(ranges);
    }

    private static ByteRange of(Matcher specifier, long sizeBytes) {
        if (specifier.group(3) != null) {
            long suffixBytes = Long.parseLong(specifier.group(3));
            return new ByteRange(Math.max(0, sizeBytes - suffixBytes), sizeBytes);
        }
        String last = specifier.group(2);
        return new ByteRange(
                Long.parseLong(specifier.group(1)),
                last.isEmpty() ? sizeBytes : Math.min(sizeBytes, Long.parseLong(last) + 1));
    }

    public long lengthBytes() {
        return end - start;
    }

    /** Returns the value of Content-Range. */
    public String contentRange(long sizeBytes) {
        return "bytes " + start + "-" + (end - 1) + "/" + sizeBytes;
    }
}
